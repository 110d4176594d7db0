package dev.drydock.record.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

/**
 * One entry of a file of trials: a mark, the length of the content, the key, a CRC-32C of these, the content, and a
 * CRC-32C of that. A reader skips whatever is not a whole frame, so a write that was cut off costs only that trial.
 */
record TrialFrame(TrialKey key, ByteBuffer content) {
    /** The first bytes of every frame, and so of every file: "DDT1". */
    private static final int MARK = 0x44445431;

    private static final int HEADER = 24;
    private static final int SEARCHED = 1 << 16;

    /** Returns the bytes of a frame. */
    static byte[] encode(TrialKey key, byte[] content) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER + content.length + Integer.BYTES);
        frame.putInt(MARK).putInt(content.length).putLong(key.series()).putInt(key.number());
        frame.putInt(sum(frame.array(), frame.position()));
        return frame.put(content).putInt(sum(content, content.length)).array();
    }

    private static int sum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /** Returns true for a file of frames, also if a crash has cut it off before the end of its first mark. */
    static boolean begins(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(Integer.BYTES);
            return ByteBuffer.allocate(Integer.BYTES).putInt(MARK).put(0, start).getInt(0) == MARK;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Reads the frame at a position; empty if no whole one begins there. */
    static Optional<TrialFrame> read(FileChannel file, long position) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER);
        if (!FileChannels.read(file, header, position)) {
            return Optional.empty();
        }
        int mark = header.rewind().getInt();
        int length = header.getInt();
        TrialKey key = new TrialKey(header.getLong(), header.getInt());
        if (mark != MARK
                || header.getInt() != sum(header.array(), HEADER - Integer.BYTES)
                || length < 0
                || length > Math.min(Integer.MAX_VALUE - HEADER, file.size() - position)) {
            return Optional.empty();
        }
        ByteBuffer rest = ByteBuffer.allocate(length + Integer.BYTES);
        return FileChannels.read(file, rest, position + HEADER) && rest.getInt(length) == sum(rest.array(), length)
                ? Optional.of(new TrialFrame(key, rest.rewind().limit(length)))
                : Optional.empty();
    }

    /** Passes the key and position of every whole frame of a file to a consumer, in order. */
    static void scan(FileChannel file, ObjLongConsumer<TrialKey> frames) throws IOException {
        long size = file.size();
        for (long position = 0; position < size; ) {
            Optional<TrialFrame> frame = read(file, position);
            if (frame.isPresent()) {
                frames.accept(frame.get().key(), position);
                position += HEADER + frame.get().content().limit() + Integer.BYTES;
            } else {
                position = nextMark(file, position + 1, size);
            }
        }
    }

    private static long nextMark(FileChannel file, long from, long size) throws IOException {
        for (long start = from; start < size; start += SEARCHED) {
            ByteBuffer bytes = ByteBuffer.allocate(SEARCHED + Integer.BYTES);
            FileChannels.read(file, bytes, start);
            for (int i = 0; i < SEARCHED; i++) {
                if (bytes.getInt(i) == MARK) {
                    return start + i;
                }
            }
        }
        return size;
    }

    byte[] bytes() {
        byte[] bytes = new byte[content.limit()];
        content.get(0, bytes);
        return bytes;
    }
}
