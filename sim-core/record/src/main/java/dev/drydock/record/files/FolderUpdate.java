package dev.drydock.record.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Moves finished files from a hidden folder into the folder around it, and removes those that they make outdated.
 *
 * <p>The hidden folder gets the next {@link FileList}, and is renamed to {@value #COMMITTED}. From then on the update takes
 * place, even after a crash: each step follows from the two lists, and can be repeated. The new list is moved last.
 */
final class FolderUpdate implements AutoCloseable {
    /** The folder for files that were only presumed to be Drydock's, which are never deleted. */
    private static final String REPLACED = "replaced";

    private static final String WRITTEN = PendingFolder.HIDDEN + "written";
    private static final String COMMITTED = WRITTEN + "-listed";

    /** What a crash of a version up to 0.4.0 leaves: finished files without a list. */
    private static final List<String> UNLISTED =
            List.of(PendingFolder.HIDDEN + "moving", WRITTEN, WRITTEN + "-page", WRITTEN + "-named");

    private final Path folder;
    private final Consumer<String> warnings;
    private final FolderLock lock;
    private Path replaced;

    /** Locks a folder until the update is closed. */
    FolderUpdate(Path folder, Consumer<String> warnings) throws IOException {
        this.folder = folder;
        this.warnings = warnings;
        this.lock = FolderLock.of(folder);
    }

    /**
     * Completes an update that a crash has interrupted, or waits for one in progress. Fast if there is none.
     *
     * @throws RecordFileException if the files cannot be moved
     */
    static void finish(Path folder) {
        if (has(folder, COMMITTED) || UNLISTED.stream().anyMatch(name -> has(folder, name))) {
            try (FolderUpdate update = new FolderUpdate(folder, warning -> {})) {
                update.recover();
            } catch (IOException problem) {
                throw RecordFileException.writing(folder, problem);
            }
        }
    }

    private static boolean has(Path folder, String hidden) {
        return Files.isDirectory(folder.resolve(hidden), LinkOption.NOFOLLOW_LINKS);
    }

    /** Completes earlier updates. */
    void recover() throws IOException {
        if (has(folder, COMMITTED)) {
            apply();
        }
        for (String hidden : UNLISTED) {
            if (has(folder, hidden)) {
                commit(
                        folder.resolve(hidden),
                        OwnFiles.in(folder),
                        name -> hidden.equals(WRITTEN) && RunFile.goesWithRun(name));
            }
        }
    }

    /** Returns the names of the files in a hidden folder, the record last: it shows that the others are there. */
    static List<String> filesIn(Path hidden) throws IOException {
        List<String> names = new ArrayList<>(FileTree.files(hidden, PendingFolder.HIDDEN));
        names.remove(FileList.NAME);
        if (names.remove(RunFolder.RUN)) {
            names.add(RunFolder.RUN);
        }
        return names;
    }

    /** Puts the files of a hidden folder in place, except where a file of the user is in the way. */
    void commit(Path hidden, OwnFiles own, Predicate<String> outdated) throws IOException {
        FileList next = new FileList();
        next.files().putAll(own.list().files());
        next.files().keySet().removeIf(outdated);
        List<Path> kept = new ArrayList<>();
        for (String name : filesIn(hidden)) {
            Optional<Path> other = own.inTheWay(name);
            if (other.isEmpty()) {
                next.add(hidden, name, false);
            } else {
                kept.add(other.get());
                Files.delete(hidden.resolve(name));
            }
        }
        own.store();
        next.writeTo(hidden);
        Files.move(hidden, folder.resolve(COMMITTED), StandardCopyOption.ATOMIC_MOVE);
        FileChannels.forceFolder(folder);
        apply();
        kept.stream()
                .distinct()
                .forEach(
                        file -> warnings.accept(
                                OwnFiles.whyKept(file)
                                        + ", so it stays and does not show these results; to get the new one, move it and repeat the command"));
    }

    private void apply() throws IOException {
        Path hidden = folder.resolve(COMMITTED);
        Optional<FileList> next = FileList.in(hidden);
        if (next.isPresent()) {
            OwnFiles own = OwnFiles.in(folder);
            for (String name : own.listed()) {
                if (!next.get().files().containsKey(name) && own.isOwn(name)) {
                    remove(name, own);
                }
            }
            for (String name : filesIn(hidden)) {
                if (own.inTheWay(name).isEmpty()) {
                    replace(name, hidden.resolve(name), own);
                }
            }
            move(hidden.resolve(FileList.NAME), folder.resolve(FileList.NAME));
            if (next.get().files().isEmpty()) {
                Files.delete(folder.resolve(FileList.NAME));
            }
        }
        FileTree.remove(hidden);
    }

    private void remove(String name, OwnFiles own) throws IOException {
        if (isPresumed(name, own)) {
            moveAside(name);
        } else {
            Files.deleteIfExists(folder.resolve(name));
        }
        for (Path parent = Path.of(name).getParent(); parent != null; parent = parent.getParent()) {
            MissingFolders.removeIfEmpty(folder.resolve(parent));
        }
    }

    private void replace(String name, Path by, OwnFiles own) throws IOException {
        Path file = folder.resolve(name);
        if (Files.exists(file) && isPresumed(name, own) && Files.mismatch(file, by) >= 0) {
            moveAside(name);
        }
        move(by, file);
    }

    private static boolean isPresumed(String name, OwnFiles own) {
        return own.list().files().get(name).isPresumed();
    }

    private void moveAside(String name) throws IOException {
        if (replaced == null) {
            replaced = folder.resolve(REPLACED);
            for (int number = 2; Files.exists(replaced, LinkOption.NOFOLLOW_LINKS); number++) {
                replaced = folder.resolve(REPLACED + "-" + number);
            }
            warnings.accept(
                    "older files were moved to " + replaced
                            + ", because no list shows that they are as Drydock wrote them; delete that folder if you do not need it");
        }
        move(folder.resolve(name), replaced.resolve(name));
    }

    private static void move(Path from, Path to) throws IOException {
        Files.createDirectories(to.toAbsolutePath().getParent());
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
