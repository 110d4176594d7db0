package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Locks shared by the processes of one user. The system releases them when a process ends, for whatever reason. A few
 * files serve all names, so that none has to be removed; two names rarely share a file and wait for each other.
 */
final class Locks {
    private static final int FILES = 64;
    private static final int PAUSE_MILLIS = 200;

    /**
     * Files locked by this process. It must not open them a second time, because closing any channel of a file releases
     * all locks of the process on it.
     */
    private static final Set<Path> HERE = ConcurrentHashMap.newKeySet();

    private final Path folder;

    Locks(Path folder) {
        this.folder = folder;
    }

    /** A lock that is held until it is closed. */
    record Held(Path file, FileChannel channel) implements AutoCloseable {
        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                // Released anyway, at the latest when this process ends.
            }
            HERE.remove(file);
        }
    }

    /** Acquires a lock if it is free. */
    Optional<Held> tryTake(String name) throws IOException {
        Files.createDirectories(folder);
        return tryLock(fileOf(name), false);
    }

    /** Returns true if two names share a lock, so that holding it for one is holding it for both. */
    boolean isShared(String name, String other) {
        return fileOf(name).equals(fileOf(other));
    }

    private Path fileOf(String name) {
        return folder.resolve("lock-" + Math.floorMod(name.hashCode(), FILES));
    }

    /**
     * Acquires a lock, waiting if necessary.
     *
     * @param waiting called once if it takes a while
     */
    Held take(String name, Runnable waiting) throws IOException {
        for (int tries = 0; ; tries++) {
            Optional<Held> held = tryTake(name);
            if (held.isPresent()) {
                return held.get();
            }
            if (tries == 2) {
                waiting.run();
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new EnvironmentException("Stopped while waiting for another Drydock.");
            }
        }
    }

    /**
     * Locks a file if no other process and no other thread of this process has locked it.
     *
     * @param shared whether other shared locks are allowed
     */
    static Optional<Held> tryLock(Path file, boolean shared) throws IOException {
        if (!HERE.add(file)) {
            return Optional.empty();
        }
        FileChannel channel = null;
        boolean held = false;
        try {
            channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            held = isLocked(channel, shared);
            return held ? Optional.of(new Held(file, channel)) : Optional.empty();
        } finally {
            if (!held) {
                if (channel != null) {
                    channel.close();
                }
                HERE.remove(file);
            }
        }
    }

    private static boolean isLocked(FileChannel channel, boolean shared) {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
        } catch (IOException e) {
            // On a file system without locks, continue without them.
            return true;
        }
    }
}
