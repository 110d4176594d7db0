package dev.drydock.record.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The file to which a process appends its trials. Each is handed to the system at once, so that it survives the end of
 * the process. The file is synced at most once a second, so a power cut costs the trials of about the last second.
 */
final class TrialLog {
    private static final long SYNC_EVERY_NANOS = 1_000_000_000;

    private final Path path;
    private final FileChannel channel;
    private long end;
    private volatile boolean isNamed;
    private long syncedAt = System.nanoTime();

    TrialLog(Path path) throws IOException {
        this.path = path;
        this.channel = FileChannels.create(path);
    }

    Path path() {
        return path;
    }

    FileChannel channel() {
        return channel;
    }

    /** Appends a frame and returns its position. */
    synchronized long append(byte[] frame) throws IOException {
        FileChannels.write(channel, ByteBuffer.wrap(frame), end);
        end += frame.length;
        return end - frame.length;
    }

    /** Syncs the file if that is due; other threads can append meanwhile. */
    void syncIfDue() throws IOException {
        if (isDue()) {
            sync();
        }
    }

    private synchronized boolean isDue() {
        long now = System.nanoTime();
        boolean due = now - syncedAt >= SYNC_EVERY_NANOS;
        if (due) {
            syncedAt = now;
        }
        return due;
    }

    void sync() throws IOException {
        channel.force(false);
        if (!isNamed) {
            isNamed = true;
            Path folder = path.toAbsolutePath().getParent();
            // Its folder and that of the run may be new too.
            Stream.iterate(folder, Objects::nonNull, Path::getParent).limit(3).forEach(FileChannels::forceFolder);
        }
    }
}
