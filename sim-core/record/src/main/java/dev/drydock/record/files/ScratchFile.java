package dev.drydock.record.files;

import dev.drydock.record.BlockStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Numbers that a run keeps on disk instead of in memory. The file is created when it is first written. It has no name
 * from then on, so nothing is left of it however the process ends.
 */
final class ScratchFile implements BlockStore, AutoCloseable {
    private final Path folder;
    private FileChannel channel;
    private long end;
    private boolean closed;

    ScratchFile(Path folder) {
        this.folder = folder;
    }

    /** Returns the address of space for this many numbers, which are 0 until they are written. */
    synchronized long reserve(int length) {
        end += length;
        return end - length;
    }

    @Override
    public long put(long[] block) {
        long address = reserve(block.length);
        write(address, block);
        return address;
    }

    void write(long address, long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        try {
            FileChannels.write(channel(), bytes, address * Long.BYTES);
        } catch (IOException problem) {
            throw RecordFileException.writing(folder, problem);
        }
    }

    @Override
    public long[] get(long address, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length * Long.BYTES);
        try {
            FileChannels.read(channel(), bytes, address * Long.BYTES);
        } catch (IOException problem) {
            throw RecordFileException.reading(folder, problem);
        }
        long[] numbers = new long[length];
        bytes.rewind().asLongBuffer().get(numbers);
        return numbers;
    }

    private synchronized FileChannel channel() throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (channel == null) {
            channel = FileChannels.create(
                    folder.resolve(".scratch-" + UUID.randomUUID()), StandardOpenOption.DELETE_ON_CLOSE);
        }
        return channel;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (channel != null) {
            channel.close();
        }
    }
}
