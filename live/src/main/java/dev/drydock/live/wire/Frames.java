package dev.drydock.live.wire;

import java.nio.ByteBuffer;

/**
 * The format of a connection after the handshake: a sequence of frames. A frame consists of the number of bytes that
 * follow (4 bytes), its number in its direction, 1, 2, 3 ... (8 bytes), messages, and an authentication code of all of
 * that ({@link Seal}). One code covers many messages. A message consists of its length (4 bytes), the time at which it
 * was sent, by the clock that all processes of a machine share (8 bytes), and its bytes. If the highest bit of the
 * length is set, the message is early, and the time is when it is due. A frame without messages is a sign of life.
 */
public final class Frames {
    /** Maximum size of a frame. */
    public static final int MOST_BYTES = 16 << 20;

    static final int LENGTH = Integer.BYTES;
    static final int NUMBER = Long.BYTES;
    static final int HEADER = LENGTH + NUMBER;
    /** Size of the header of each message in a frame. */
    public static final int MESSAGE_HEADER = Integer.BYTES + Long.BYTES;

    static final int MOST_CODE = 16;

    /** The bit of a message's length that marks it as early. */
    static final int EARLY = Integer.MIN_VALUE;

    /** Maximum size of a message. */
    public static final int MOST_MESSAGE_BYTES = MOST_BYTES - HEADER - MESSAGE_HEADER - MOST_CODE;

    private Frames() {}

    /** Receives the messages of frames. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Handles a message.
         *
         * @param handedOverNanos when the sender passed it to its transport
         * @param bytes valid until the method returns
         */
        void message(long handedOverNanos, ByteBuffer bytes) throws MalformedException;

        /**
         * Handles a message that must not arrive before a time.
         *
         * @param bytes valid until the method returns
         */
        default void early(long dueNanos, ByteBuffer bytes) throws MalformedException {
            throw new MalformedException("a message is marked as early, on a connection that has no delays");
        }
    }
}
