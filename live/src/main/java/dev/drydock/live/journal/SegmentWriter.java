package dev.drydock.live.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Appends records to a segment. An added record is in the file after {@link #flush}, and durable after {@link #sync}.
 */
final class SegmentWriter implements AutoCloseable {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 16).asReadOnlyBuffer();

    private final StoredFile file;
    private final SegmentHeader header;
    private final ByteBuffer buffer;
    private final int aheadBytes;
    private long position = SegmentHeader.BYTES;
    private long aheadTo = SegmentHeader.BYTES;

    /** Position in the file of the buffer's first byte. */
    private long bufferAt = SegmentHeader.BYTES;

    private SegmentWriter(StoredFile file, SegmentHeader header, ByteBuffer buffer, int aheadBytes) {
        this.file = file;
        this.header = header;
        this.buffer = buffer;
        this.aheadBytes = aheadBytes;
    }

    /**
     * Creates a segment that contains these records. After a crash it exists completely or not at all.
     *
     * @param buffer used only by this writer
     */
    static SegmentWriter create(Storage storage, SegmentHeader header, List<byte[]> records, SegmentBuffer buffer)
            throws IOException {
        StoredFile file = storage.create(header.draftName());
        try {
            file.write(header.bytes(), 0);
            SegmentWriter writer =
                    new SegmentWriter(file, header, buffer.bytes().clear(), buffer.aheadBytes());
            long sequence = header.first();
            for (byte[] record : records) {
                writer.add(record, sequence++, header.durable());
            }
            writer.flush();
            file.sync();
            storage.rename(header.draftName(), header.fileName());
            storage.syncNames();
            return writer;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /**
     * The write buffer, and how far zeros are written ahead of the records.
     *
     * @param bytes with room for at least a few headers
     */
    record SegmentBuffer(ByteBuffer bytes, int aheadBytes) {}

    /** Appends a record. */
    void add(byte[] record, long sequence, long durable) throws IOException {
        makeRoom(RecordHeader.BYTES);
        RecordHeader.of(record, sequence, durable).put(buffer, header.salt());
        int done = 0;
        while (done < record.length) {
            makeRoom(1);
            int part = Math.min(buffer.remaining(), record.length - done);
            buffer.put(record, done, part);
            done += part;
        }
        position += RecordHeader.BYTES + record.length;
    }

    /** Writes the buffer to the file, and more zeros ahead if none are left. */
    void flush() throws IOException {
        writeBuffer();
        if (position >= aheadTo) {
            writeAhead();
        }
    }

    /** Writes a mark at the position of the next record: all records before it are durable. */
    void mark(long durable) throws IOException {
        ByteBuffer mark = ByteBuffer.allocate(RecordHeader.BYTES);
        RecordHeader.mark(durable).put(mark, header.salt());
        file.write(mark.flip(), position);
    }

    /** Writes bytes at the end without counting them as a record. */
    void writeUncounted(ByteBuffer bytes) throws IOException {
        file.write(bytes, position);
    }

    /** Makes durable what was flushed. */
    void sync() throws IOException {
        file.sync();
    }

    /** Returns the position of the next record. */
    long position() {
        return position;
    }

    /** Returns the segment's header. */
    SegmentHeader header() {
        return header;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private void makeRoom(int bytes) throws IOException {
        if (buffer.remaining() < bytes) {
            writeBuffer();
        }
    }

    private void writeBuffer() throws IOException {
        int bytes = buffer.position();
        if (bytes > 0) {
            file.write(buffer.flip(), bufferAt);
            bufferAt += bytes;
            buffer.clear();
        }
    }

    private void writeAhead() throws IOException {
        aheadTo = position + aheadBytes;
        for (long at = position; at < aheadTo; at += ZEROS.capacity()) {
            file.write(ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), aheadTo - at)), at);
        }
    }
}
