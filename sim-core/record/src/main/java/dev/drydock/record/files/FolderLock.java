package dev.drydock.record.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock that lets only one run at a time change the files of a folder, also across processes. It uses a file in the
 * folder, which is deleted on release. If the file system cannot lock files, only runs of this process are excluded.
 */
public final class FolderLock implements AutoCloseable {
    private static final String NAME = ".drydock.lock";
    private static final int LONGEST_TOKEN = 64;

    /** Excludes the threads of this process: Java does not let them wait for a file lock, but throws an exception. */
    private static final ReentrantLock PROCESS = new ReentrantLock();

    private final Path file;
    private final List<FileChannel> channels = new ArrayList<>();

    private FolderLock(Path file) {
        this.file = file;
    }

    /**
     * Locks a folder, and waits as long as another run holds the lock.
     *
     * @throws IOException if the folder is not writable
     */
    public static FolderLock of(Path folder) throws IOException {
        FolderLock lock = new FolderLock(folder.resolve(NAME));
        PROCESS.lock();
        try {
            while (!lock.acquire()) {
                lock.closeChannels();
            }
            return lock;
        } catch (IOException | RuntimeException problem) {
            lock.release();
            throw problem;
        }
    }

    /** Locks the file; returns false if it was deleted meanwhile, so that another process may hold the lock of a newer one. */
    private boolean acquire() throws IOException {
        FileChannel channel = open(
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        if (!content(channel).matches("|[-0-9a-f\\x00]{36}")) {
            throw new FileSystemException(file.toString(), null, "its file " + NAME + " was not written by Drydock");
        }
        try {
            // Lock a byte beyond the content, because some systems do not let others read a locked range.
            channel.lock(LONGEST_TOKEN, 1, false);
        } catch (IOException unsupported) {
            return true;
        }
        String token = UUID.randomUUID().toString();
        channel.write(StandardCharsets.US_ASCII.encode(token), 0);
        try {
            return content(open(StandardOpenOption.READ)).equals(token);
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }

    /** Each channel stays open as long as the lock, because POSIX ends the lock when any of them is closed. */
    private FileChannel open(OpenOption... options) throws IOException {
        channels.add(FileChannel.open(file, options));
        return channels.getLast();
    }

    private static String content(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(LONGEST_TOKEN);
        FileChannels.read(channel, bytes, 0);
        return StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
    }

    private void closeChannels() throws IOException {
        while (!channels.isEmpty()) {
            channels.removeLast().close();
        }
    }

    private void release() throws IOException {
        try {
            closeChannels();
        } finally {
            PROCESS.unlock();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Files.deleteIfExists(file);
        } finally {
            release();
        }
    }
}
