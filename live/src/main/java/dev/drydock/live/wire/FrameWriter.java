package dev.drydock.live.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Writes frames. Not thread-safe. */
public final class FrameWriter {
    private static final int FIRST = 1 << 12;
    private static final int KEPT = 1 << 20;

    private final OutputStream out;
    private final Seal seal;
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST);
    private long number;

    /** Writes to an unbuffered stream. */
    public FrameWriter(OutputStream out, Seal seal) {
        this.out = out;
        this.seal = seal;
        begin();
    }

    /** Returns true if a message of this size fits into the current frame. */
    public boolean hasRoom(int bytes) {
        return buffer.position() + Frames.MESSAGE_HEADER + bytes + seal.bytes() <= Frames.MOST_BYTES;
    }

    /**
     * Adds a message to the current frame.
     *
     * @throws IllegalArgumentException when it does not fit
     */
    public void add(long handedOverNanos, byte[] message) {
        add(0, handedOverNanos, message);
    }

    /** Like {@link #add}, for a message that the receiver has to hold until it is due. */
    public void addEarly(long dueNanos, byte[] message) {
        add(Frames.EARLY, dueNanos, message);
    }

    private void add(int mark, long nanos, byte[] message) {
        if (!hasRoom(message.length)) {
            throw new IllegalArgumentException("a message of " + message.length + " bytes does not fit into the frame");
        }
        ensure(Frames.MESSAGE_HEADER + message.length);
        buffer.putInt(mark | message.length).putLong(nanos).put(message);
    }

    /** Completes the current frame and returns its size. */
    public int seal() {
        ensure(seal.bytes());
        int length = buffer.position();
        buffer.putInt(0, length - Frames.LENGTH + seal.bytes());
        seal.seal(buffer.array(), 0, length);
        return length + seal.bytes();
    }

    /** Sends the completed frame. */
    public void send() throws IOException {
        out.write(buffer.array(), 0, buffer.position() + seal.bytes());
        begin();
    }

    private void begin() {
        if (buffer.capacity() > KEPT) {
            buffer = ByteBuffer.allocate(FIRST);
        }
        buffer.clear();
        buffer.putInt(0).putLong(++number);
    }

    private void ensure(int more) {
        if (buffer.remaining() < more) {
            int needed = buffer.position() + more;
            buffer =
                    ByteBuffer.allocate(Math.max(needed, 2 * buffer.capacity())).put(buffer.flip());
        }
    }
}
