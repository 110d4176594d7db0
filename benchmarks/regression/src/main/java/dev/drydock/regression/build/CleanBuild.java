package dev.drydock.regression.build;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes Maven build a checkout from scratch, because its incremental build misses changes. {@code mvn clean} would delete the user's
 * files, and a copy of the checkout would have other paths. So the content of each {@code target} folder waits in a hidden folder
 * during the build. Plugins keep a state of their own there, and skip steps if only a part of it is gone.
 */
final class CleanBuild {
    static final String ASIDE = ".drydock-aside";

    private final List<Path> targets;
    private final List<Path> inUse;
    private final Consumer<String> warn;

    /** @param inUse files and folders that this process, or another shard, needs; they may not exist yet */
    CleanBuild(Path project, Stream<Path> inUse, Consumer<String> warn) {
        List<Path> all = Poms.folders(project).stream()
                .map(module -> FileTree.real(module.resolve("target")))
                .filter(Files::isDirectory)
                .distinct()
                .toList();
        // One inside another moves with it.
        this.targets = all.stream()
                .filter(target -> all.stream().filter(target::startsWith).count() == 1)
                .toList();
        this.inUse = inUse.map(FileTree::real).toList();
        this.warn = warn;
    }

    /**
     * Runs the build. If it fails, it may need what an earlier step has put in {@code target}, so it is repeated with those files.
     *
     * @param again the same build, with another log
     */
    void run(String name, Runnable build, Runnable again) {
        EnvironmentException failure;
        AtomicBoolean unfinished = new AtomicBoolean();
        Cleanup cleanup = Cleanup.later(() -> {
            synchronized (this) {
                targets.forEach(target -> finish(target, unfinished.get()));
            }
        });
        try {
            // Ctrl-C must not bring files back while others are still being moved.
            synchronized (this) {
                targets.forEach(this::setAside);
                unfinished.set(true);
            }
            build.run();
            unfinished.set(false);
            return;
        } catch (EnvironmentException e) {
            if (targets.isEmpty() || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            failure = e;
        } finally {
            cleanup.close();
        }
        again.run();
        warn.accept("warning: " + name + " cannot be built from scratch, so it reuses files in target that may be"
                + " outdated. " + failure.getMessage());
    }

    private void setAside(Path target) {
        try {
            // A killed Drydock may have left some.
            bringBack(target);
            move(target, target.resolve(ASIDE), staying(target));
        } catch (IOException e) {
            throw new EnvironmentException("Cannot move the files in " + target + ": " + Reason.of(e) + ".");
        }
    }

    private List<Path> staying(Path target) throws IOException {
        Path aside = target.resolve(ASIDE);
        List<Path> staying = new ArrayList<>(inUse);
        staying.add(aside);
        staying.addAll(FileTree.find(
                target,
                Integer.MAX_VALUE,
                (file, kind) -> !kind.isDirectory() && !file.startsWith(aside) && stays(target, file)));
        return staying;
    }

    /** Another Drydock may be writing logs and results, and links are the user's way to place things elsewhere. */
    private static boolean stays(Path target, Path file) {
        String name = file.getFileName().toString();
        return (target.equals(file.getParent()) && (name.endsWith(".log") || Files.isSymbolicLink(file)))
                || (!name.endsWith(".class") && Checkout.hasResults(file));
    }

    /** Moves the content of a folder, except the files that stay and those whose place is taken. */
    private static void move(Path from, Path to, List<Path> staying) throws IOException {
        for (Path file : movable(from, staying)) {
            Path place = to.resolve(file.getFileName());
            if (!Files.exists(place, NOFOLLOW_LINKS) && !holds(file, staying)) {
                Files.createDirectories(to);
                Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
            } else if (Files.isDirectory(file, NOFOLLOW_LINKS) && !Files.isRegularFile(place)) {
                move(file, place, staying);
            }
        }
    }

    private static List<Path> movable(Path folder, List<Path> staying) throws IOException {
        return FileTree.find(folder, 1, (each, _) -> !each.equals(folder) && !staying.contains(each));
    }

    private static boolean holds(Path folder, List<Path> files) {
        return files.stream().anyMatch(each -> each.startsWith(folder));
    }

    private void finish(Path target, boolean undo) {
        try {
            if (undo) {
                remove(target, staying(target));
            }
            bringBack(target);
        } catch (IOException e) {
            warn.accept("warning: some earlier files of " + target + " are still in its folder " + ASIDE + ": "
                    + Reason.of(e) + ".");
        }
    }

    /** Removes what an unfinished build has made. Beside the old files, its notes would make Maven skip steps. */
    private static void remove(Path folder, List<Path> staying) throws IOException {
        for (Path file : movable(folder, staying)) {
            if (!holds(file, staying)) {
                FileTree.remove(file);
            } else if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
                remove(file, staying);
            }
        }
    }

    /** Leaves what an incremental build would have left: the new files, and the old ones that Maven does not delete. */
    private static void bringBack(Path target) throws IOException {
        Path aside = target.resolve(ASIDE);
        for (Path list : FileTree.find(aside, Integer.MAX_VALUE, (file, _) -> file.endsWith("createdFiles.lst"))) {
            if (Files.exists(target.resolve(aside.relativize(list)))) {
                removeCompiled(list, aside);
            }
        }
        move(aside, target, List.of());
        FileTree.remove(aside);
    }

    /** Removes what an earlier compilation made, as Maven does before the next. Nothing else would, once its list is replaced. */
    private static void removeCompiled(Path list, Path aside) throws IOException {
        Path classes = aside.resolve(list.getParent().getParent().endsWith("testCompile") ? "test-classes" : "classes");
        Set<String> names = new String(Files.readAllBytes(list), StandardCharsets.UTF_8)
                .lines()
                .collect(Collectors.toSet());
        for (Path file : FileTree.find(classes, Integer.MAX_VALUE, (_, kind) -> kind.isRegularFile())) {
            if (names.contains(classes.relativize(file).toString())) {
                Files.delete(file);
            }
        }
    }
}
