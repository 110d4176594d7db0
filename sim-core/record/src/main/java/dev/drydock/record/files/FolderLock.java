package dev.drydock.record.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock that lets only one run at a time change the files of a folder, also across processes. It uses a file in the
 * folder, which is deleted on release. If the file system cannot lock files, only runs of this process are excluded.
 */
final class FolderLock implements AutoCloseable {
    private static final String NAME = ".drydock.lock";
    private static final int LONGEST_TOKEN = 64;

    /** Excludes the threads of this process: Java does not let them wait for a file lock, but throws an exception. */
    private static final ReentrantLock PROCESS = new ReentrantLock();

    private final Path file;
    private final FileChannel channel;

    private FolderLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Locks a folder, and waits as long as another run holds the lock.
     *
     * @throws IOException if the folder is not writable
     */
    static FolderLock of(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        PROCESS.lock();
        boolean locked = false;
        try {
            while (true) {
                FileChannel channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                if (holds(channel, file)) {
                    locked = true;
                    return new FolderLock(file, channel);
                }
                channel.close();
            }
        } finally {
            if (!locked) {
                PROCESS.unlock();
            }
        }
    }

    /**
     * Locks the channel; returns false if its file was deleted meanwhile, so that another process may hold the lock of
     * a newer file.
     */
    private static boolean holds(FileChannel channel, Path file) throws IOException {
        try {
            // Lock a byte beyond the content, because some systems do not let others read a locked range.
            channel.lock(LONGEST_TOKEN, 1, false);
        } catch (IOException unsupported) {
            return true;
        }
        byte[] token = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
        channel.write(ByteBuffer.wrap(token), 0);
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), token);
    }

    /** Returns the locked folder. */
    Path folder() {
        return file.getParent();
    }

    @Override
    public void close() throws IOException {
        try {
            Files.deleteIfExists(file);
        } finally {
            channel.close();
            PROCESS.unlock();
        }
    }
}
