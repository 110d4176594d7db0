package dev.drydock.record.files;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Files that appear in a folder all at once; this is how every command writes into a folder. They are written into a hidden
 * folder within it. A commit lists them, and replaces only {@link OwnFiles}. Without a commit they are deleted.
 *
 * <p>A crash before the commit leaves the old files; one during the commit is completed by the next {@link FolderUpdate}.
 */
public final class PendingFolder implements AutoCloseable {
    /** Prefix of the names of hidden folders. */
    static final String HIDDEN = ".drydock-";

    /** Age at which a hidden folder is deleted although no {@link OwnerLock} shows that its process has ended. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path target;
    private final Path temporary;
    private final MissingFolders missing;
    private final OwnerLock owner;
    private final Consumer<String> warnings;
    private Function<Path, List<String>> earlier = folder -> List.of();

    private PendingFolder(Path target, Path temporary, MissingFolders missing, Consumer<String> warnings)
            throws IOException {
        try {
            this.owner = new OwnerLock(temporary);
        } catch (IOException problem) {
            FileTree.remove(temporary);
            throw problem;
        }
        this.target = target;
        this.temporary = temporary;
        this.missing = missing;
        this.warnings = warnings;
    }

    /**
     * Starts writing into a folder, which is created if it does not exist.
     *
     * @param warnings receives a sentence for the user when a commit leaves a file out or moves files aside
     * @throws RecordFileException if the folder cannot be created or is not writable
     */
    public static PendingFolder in(RunFolder folder, Consumer<String> warnings) {
        MissingFolders missing = MissingFolders.of(folder.path());
        Path path = RunFolder.create(folder.path()).path();
        try {
            removeAbandoned(path);
            return new PendingFolder(path, Files.createTempDirectory(path, HIDDEN), missing, warnings);
        } catch (IOException problem) {
            missing.removeAfter(problem);
            throw RecordFileException.writing(path, problem);
        }
    }

    /** Returns the hidden folder into which the files are written. */
    public RunFolder files() {
        return new RunFolder(temporary);
    }

    /** Writes a text into the hidden folder; {@code /} separates the folders in its name. */
    public void write(String name, String text) {
        PendingFile.writeText(temporary.resolve(name), text);
    }

    /** Returns the final path of a file in a hidden folder, for messages. */
    static Path shown(Path file) {
        Path shown = null;
        for (Path part : file) {
            if (!part.toString().startsWith(HIDDEN)) {
                shown = shown == null ? part : shown.resolve(part);
            }
        }
        return shown == null || file.getRoot() == null ? shown : file.getRoot().resolve(shown);
    }

    /** Sets how to find the files of earlier versions that are not those of a run; see {@link OwnFiles#in(Path, Function)}. */
    public PendingFolder recognising(Function<Path, List<String>> files) {
        earlier = files;
        return this;
    }

    /** Looks at the files that are in the folder now, while no other command changes them. */
    public <T> T inspect(Function<OwnFiles, T> question) {
        return locked(target, (update, own) -> question.apply(own));
    }

    /**
     * Puts the files in place.
     *
     * @param outdated tests the names of Drydock's other files, which are removed
     * @throws InputException if a file of the user is in the way; nothing is changed then
     * @throws RecordFileException if the files cannot be moved
     */
    public void commit(Predicate<String> outdated) {
        commit(target, outdated, () -> true, file -> OwnFiles.refuse(List.of(file), "and repeat the command"));
    }

    /**
     * Replaces the run in a folder by this one.
     *
     * @param folder may differ from the folder in which the run was started
     * @param mayReplace decides, based on the existing run, whether it may be replaced
     * @return false if nothing was changed, because the existing run stays or a file of the user is in the way
     * @throws RecordFileException if the files cannot be moved
     */
    public boolean commit(RunFolder folder, Predicate<RunHead> mayReplace) {
        return commit(
                folder.path(),
                RunFile::goesWithRun,
                () -> RunHead.of(folder).stream().allMatch(mayReplace),
                this::warnOf);
    }

    private boolean commit(Path to, Predicate<String> outdated, BooleanSupplier isWanted, Consumer<Path> clash) {
        return locked(RunFolder.create(to).path(), (update, own) -> {
            if (!isWanted.getAsBoolean()) {
                return false;
            }
            Optional<Path> other = FolderUpdate.filesIn(temporary).stream()
                    .filter(name -> !RunFile.givesWay(name))
                    .flatMap(name -> own.inTheWay(name).stream())
                    .findFirst()
                    .or(own::inPlaceOfList);
            if (other.isPresent()) {
                clash.accept(other.get());
                return false;
            }
            owner.close();
            update.commit(temporary, own, outdated);
            return true;
        });
    }

    /**
     * Adds these files to the folder of a run, and replaces only those of the same names.
     *
     * @return false if nothing was changed, because another run has taken the folder or a file of the user is in the way
     * @throws RecordFileException if the files cannot be moved
     */
    public boolean commitTo(String fingerprint) {
        BooleanSupplier isSameRun = () -> RunHead.of(new RunFolder(target)).stream()
                .allMatch(there -> there.fingerprint().equals(fingerprint));
        return commit(target, name -> false, isSameRun, this::warnOf);
    }

    private void warnOf(Path file) {
        warnings.accept(OwnFiles.whyKept(file) + ", so its folder stays as it is");
    }

    private interface Step<T> {
        T take(FolderUpdate update, OwnFiles own) throws IOException;
    }

    private <T> T locked(Path folder, Step<T> step) {
        try (FolderUpdate update = new FolderUpdate(folder, warnings)) {
            update.recover();
            return step.take(update, OwnFiles.in(folder, earlier));
        } catch (IOException problem) {
            throw RecordFileException.writing(folder, problem);
        }
    }

    private static void removeAbandoned(Path folder) throws IOException {
        Instant before = Instant.now().minus(ABANDONED);
        try (Stream<Path> all = Files.list(folder)) {
            for (Path each : all.toList()) {
                String name = each.getFileName().toString();
                boolean isPending = name.startsWith(HIDDEN)
                        && name.substring(HIDDEN.length()).matches("\\d+")
                        && Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS);
                if (isPending && (OwnerLock.hasEnded(each) || changedBefore(before, each))) {
                    FileTree.remove(each);
                }
            }
        }
    }

    /** Returns false for a folder that another run has moved or deleted meanwhile. */
    private static boolean changedBefore(Instant time, Path folder) throws IOException {
        try {
            return Files.getLastModifiedTime(folder).toInstant().isBefore(time);
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** Deletes what was not committed, and folders that were created for it. */
    @Override
    public void close() {
        try {
            owner.close();
            FileTree.remove(temporary);
            missing.removeIfEmpty();
        } catch (IOException problem) {
            throw RecordFileException.writing(target, problem);
        }
    }
}
