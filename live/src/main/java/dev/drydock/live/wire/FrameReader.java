package dev.drydock.live.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads frames from an untrusted peer. It allocates at most twice what has arrived, and never more than two frames. Not
 * thread-safe.
 */
public final class FrameReader {
    private static final int FIRST = 1 << 13;
    private static final int KEPT = 1 << 20;

    private final InputStream in;
    private final Seal seal;
    private final int mostBytes;
    private byte[] buffer = new byte[FIRST];
    private int start;
    private int end;
    private long number;

    /** Reads from an unbuffered stream. */
    public FrameReader(InputStream in, Seal seal) {
        this(in, seal, Frames.MOST_BYTES);
    }

    /**
     * Reads from a stream with smaller frames.
     *
     * @param mostBytes maximum size of a frame
     */
    FrameReader(InputStream in, Seal seal, int mostBytes) {
        this.in = in;
        this.seal = seal;
        this.mostBytes = mostBytes;
    }

    /**
     * Waits for bytes, and passes on the messages of every frame that is complete. After a time-out of the stream it
     * can be called again.
     *
     * @return false at the end of the stream
     * @throws MalformedException when the input is not a valid frame, not the next one, or not authentic
     */
    public boolean read(Frames.Listener listener) throws IOException, MalformedException {
        makeRoom();
        int got = in.read(buffer, end, buffer.length - end);
        if (got < 0) {
            if (end > start) {
                throw new MalformedException("the connection ended in the middle of a frame");
            }
            return false;
        }
        end += got;
        while (end - start >= Frames.LENGTH && end - start >= Frames.LENGTH + length()) {
            int length = length();
            frame(start, length, listener);
            start += Frames.LENGTH + length;
        }
        return true;
    }

    /** Returns the length of the frame that begins at the current position. */
    private int length() throws MalformedException {
        int length = ByteBuffer.wrap(buffer, start, Frames.LENGTH).getInt();
        int least = Frames.NUMBER + seal.bytes();
        if (length < least || length > mostBytes - Frames.LENGTH) {
            throw new MalformedException("invalid frame length " + Integer.toUnsignedString(length) + "; it must be "
                    + least + " to " + (mostBytes - Frames.LENGTH));
        }
        return length;
    }

    private void frame(int from, int length, Frames.Listener listener) throws MalformedException {
        int sealedLength = Frames.LENGTH + length - seal.bytes();
        if (!seal.isSealed(buffer, from, sealedLength)) {
            throw new MalformedException(
                    "a frame has a wrong authentication code: it was altered or belongs to another connection");
        }
        ByteBuffer frame = ByteBuffer.wrap(buffer, from + Frames.LENGTH, sealedLength - Frames.LENGTH);
        long received = frame.getLong();
        if (received != ++number) {
            throw new MalformedException("received frame " + received + " instead of frame " + number
                    + ": frames were repeated, reordered or lost");
        }
        messages(frame, listener);
    }

    private static void messages(ByteBuffer frame, Frames.Listener listener) throws MalformedException {
        while (frame.hasRemaining()) {
            if (frame.remaining() < Frames.MESSAGE_HEADER) {
                throw new MalformedException("a frame ends in the middle of a message's header");
            }
            int marked = frame.getInt();
            int length = marked & ~Frames.EARLY;
            long nanos = frame.getLong();
            if (length > frame.remaining()) {
                throw new MalformedException("a message is longer than its frame");
            }
            ByteBuffer message = frame.slice(frame.position(), length);
            frame.position(frame.position() + length);
            if (marked == length) {
                listener.message(nanos, message);
            } else {
                listener.early(nanos, message);
            }
        }
    }

    private void makeRoom() {
        if (start == end) {
            start = 0;
            end = 0;
            if (buffer.length > KEPT) {
                buffer = new byte[FIRST];
            }
        }
        if (start > 0 && buffer.length - end < buffer.length / 4) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end == buffer.length) {
            // Allocate for what has arrived, not for what a frame claims to contain.
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
    }

    @Override
    public String toString() {
        return "frame " + number + " and " + (end - start) + " bytes";
    }
}
