package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.build.Locks.Held;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Temporary checkouts of single commits for a build. Each is a folder with the worktree and the names of its repository
 * and of the process that builds it, so that a later run can clean up after a killed one.
 */
final class Worktrees {
    private static final String CHECKOUT = "checkout";
    private static final String REPOSITORY = "repository";
    private static final String PROCESS = "process";

    private final Path folder;
    private final Locks locks;

    Worktrees(Path folder, Locks locks) {
        this.folder = folder;
        this.locks = locks;
    }

    /** Work done in a worktree. */
    interface Work<T> {
        /**
         * Does the work.
         *
         * @param top root folder of the checkout
         * @param pid file for the number of the process that does the work
         */
        T in(Path top, Path pid) throws IOException;
    }

    /**
     * Checks out a commit, works there, and removes the checkout, even if the program is interrupted.
     *
     * @param name of the lock held by the caller; also identifies leftovers of this work
     */
    <T> T with(String name, Checkout repository, Extent extent, String commit, Work<T> work) throws IOException {
        Path place = folder.resolve(name);
        removeLeftovers(name);
        Files.createDirectories(place);
        Files.writeString(place.resolve(REPOSITORY), repository.top().toString());
        Cleanup cleanup = Cleanup.later(() -> remove(place));
        try {
            Path top = place.resolve(CHECKOUT);
            // Git hooks are meant for the user's checkout only.
            LargeFiles.leftOut(repository.top())
                    .need(
                            "-c",
                            "core.hooksPath=/dev/null",
                            "worktree",
                            "add",
                            "--quiet",
                            "--force",
                            "--detach",
                            top.toString(),
                            commit);
            new Submodules(repository.top(), extent.names(Extent.State.EMPTY)).checkOut(top);
            LargeFiles.fill(top, extent.names(Extent.State.POINTER));
            return work.in(top, place.resolve(PROCESS));
        } finally {
            cleanup.close();
        }
    }

    /** Removes the checkouts that no other process has locked: they are leftovers of killed processes. */
    private void removeLeftovers(String locked) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        List<Path> places;
        try (Stream<Path> files = Files.list(folder)) {
            places = files.toList();
        }
        for (Path place : places) {
            String name = place.getFileName().toString();
            Optional<Held> held = locks.tryTake(name);
            try {
                if (held.isPresent() || locks.isShared(name, locked)) {
                    remove(place);
                }
            } finally {
                held.ifPresent(Held::close);
            }
        }
    }

    private static void remove(Path place) {
        if (!Files.exists(place)) {
            return;
        }
        BuildRun.endLeftover(place.resolve(PROCESS));
        Path checkout = place.resolve(CHECKOUT);
        Optional<Path> repository =
                read(place.resolve(REPOSITORY)).map(Path::of).filter(Files::isDirectory);
        if (repository.isPresent()) {
            try {
                new Git(repository.get()).ask("worktree", "remove", "--force", "--force", checkout.toString());
            } catch (InputException | EnvironmentException e) {
                // Without git, its list of worktrees keeps an entry, which git itself removes later.
            }
        }
        BuildCache.removeQuietly(place);
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
