package dev.drydock.regression.build;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.files.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes Maven build a checkout from scratch, because its incremental build misses changes. {@code mvn clean} would delete the user's
 * files, and a copy of the checkout would have other paths. So the content of each {@code target} folder waits in a hidden folder
 * during the build. Plugins keep a state of their own there, and skip steps if only a part of it is gone.
 */
final class CleanBuild {
    static final String ASIDE = ".drydock-aside";

    /** Maven deletes these when their source is gone, but only while its notes list them. */
    private static final Pattern COMPILED =
            Pattern.compile("(test-)?classes/.*\\.class|generated-(test-)?sources/(test-)?annotations/.*");

    private final List<Path> targets;
    private final List<Path> inUse;
    private final Consumer<String> warn;

    /** @param inUse files and folders that this process, or another shard, needs; they may not exist yet */
    CleanBuild(Path project, Stream<Path> inUse, Consumer<String> warn) {
        this.targets = new Poms(project)
                .folders()
                .map(module -> FileTree.real(module.resolve("target")))
                .filter(Files::isDirectory)
                .distinct()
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
        Cleanup cleanup = Cleanup.later(() -> targets.forEach(this::bringBackOrWarn));
        try {
            targets.forEach(this::setAside);
            build.run();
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
            List<Path> staying = new ArrayList<>(inUse);
            staying.addAll(FileTree.find(target, Integer.MAX_VALUE, (file, _) -> stays(target, file)));
            move(target, target.resolve(ASIDE), staying);
        } catch (IOException e) {
            throw new EnvironmentException("Cannot move the files in " + target + ": " + Reason.of(e) + ".");
        }
    }

    /** Another Drydock may be using jars, logs and results. The build writes its own jars again. */
    private static boolean stays(Path target, Path file) {
        String name = file.getFileName().toString();
        return (target.equals(file.getParent()) && (name.endsWith(".jar") || name.endsWith(".log")))
                || (!isCompiled(target, file) && Checkout.hasResults(file));
    }

    private static boolean isCompiled(Path target, Path file) {
        return COMPILED.matcher(target.relativize(file).toString().replace(File.separatorChar, '/'))
                .matches();
    }

    /** Moves the content of a folder, except the files that stay and those whose place is taken. */
    private static void move(Path from, Path to, List<Path> staying) throws IOException {
        for (Path file : FileTree.find(from, 1, (each, _) -> !each.equals(from) && !staying.contains(each))) {
            Path place = to.resolve(file.getFileName());
            if (!Files.exists(place, NOFOLLOW_LINKS) && staying.stream().noneMatch(each -> each.startsWith(file))) {
                Files.createDirectories(to);
                Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
            } else if (Files.isDirectory(file, NOFOLLOW_LINKS) && !Files.isRegularFile(place)) {
                move(file, place, staying);
            }
        }
    }

    /** Leaves what an incremental build would have left: the new files, and the old ones that Maven does not delete. */
    private static void bringBack(Path target) throws IOException {
        Path aside = target.resolve(ASIDE);
        for (Path file : FileTree.find(
                aside, Integer.MAX_VALUE, (each, kind) -> !kind.isDirectory() && isCompiled(aside, each))) {
            if (Files.exists(target.resolve(aside.relativize(file).getName(0)))) {
                Files.delete(file);
            }
        }
        move(aside, target, List.of());
        FileTree.remove(aside);
    }

    private void bringBackOrWarn(Path target) {
        try {
            bringBack(target);
        } catch (IOException e) {
            warn.accept("warning: some earlier files of " + target + " are still in its folder " + ASIDE + ": "
                    + Reason.of(e) + ".");
        }
    }
}
