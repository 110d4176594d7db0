package dev.drydock.record.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Shows that the process which writes a temporary folder is alive: it keeps a file in the folder locked, and the system
 * ends the lock with the process. Where files cannot be locked, it shows nothing.
 */
final class OwnerLock implements AutoCloseable {
    private static final String FILE = PendingFolder.HIDDEN + "owner/lock";

    /** The folders of this process, by their unique names. Opening and closing a file would end its lock on it. */
    private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel channel;

    OwnerLock(Path folder) throws IOException {
        this.folder = folder;
        OWN.add(folder.getFileName());
        this.channel = FileChannels.create(folder.resolve(FILE));
        try {
            channel.lock();
            // Until now the file was empty, which tells others that its lock means nothing yet.
            channel.write(ByteBuffer.allocate(1));
        } catch (IOException unsupported) {
            channel.close();
        }
    }

    /** Returns true only if the owner of a folder is known to have ended. */
    static synchronized boolean hasEnded(Path folder) {
        if (OWN.contains(folder.getFileName())) {
            return false;
        }
        try (FileChannel file = FileChannel.open(folder.resolve(FILE), StandardOpenOption.WRITE)) {
            return file.size() > 0 && file.tryLock() != null && Files.exists(folder.resolve(FILE));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Removes the file, and then ends the lock. */
    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(folder.resolve(FILE));
        }
        OWN.remove(folder.getFileName());
    }
}
