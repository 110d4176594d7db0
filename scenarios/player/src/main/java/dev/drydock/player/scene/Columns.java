package dev.drydock.player.scene;

import dev.drydock.player.tape.Messages;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The messages of a tape for drawing, in one block of bytes that JavaScript reads as typed arrays. Little endian: the
 * number of messages and a zero as 32-bit integers; then column by column the times of sending and of the end as 64-bit
 * floating-point nanoseconds, the positions after these steps as 32-bit integers, and sender, receiver, kind and fate as
 * bytes. The end of a message that is still under way is -1.
 */
public final class Columns {
    private static final int HEADER = 8;
    private static final int BYTES_PER_MESSAGE = 8 + 8 + 4 + 4 + 4;

    private Columns() {}

    /** Returns the messages sent so far. */
    public static byte[] of(Messages messages) {
        int count = messages.count();
        ByteBuffer bytes =
                ByteBuffer.allocate(HEADER + BYTES_PER_MESSAGE * count).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(count).putInt(0);
        for (int row = 0; row < count; row++) {
            bytes.putDouble((double) messages.sentAt(row));
        }
        for (int row = 0; row < count; row++) {
            bytes.putDouble((double) messages.endedAt(row));
        }
        for (int row = 0; row < count; row++) {
            bytes.putInt(messages.endedIn(row) < 0 ? -1 : messages.endedIn(row) + 1);
        }
        for (int row = 0; row < count; row++) {
            bytes.putInt(messages.sentIn(row) + 1);
        }
        for (int row = 0; row < count; row++) {
            bytes.put((byte) messages.from(row));
        }
        for (int row = 0; row < count; row++) {
            bytes.put((byte) messages.to(row));
        }
        for (int row = 0; row < count; row++) {
            bytes.put((byte) messages.kind(row));
        }
        for (int row = 0; row < count; row++) {
            bytes.put(code(messages.fate(row)));
        }
        return bytes.array();
    }

    private static byte code(Messages.Fate fate) {
        return switch (fate) {
            case UNDER_WAY -> 0;
            case DELIVERED -> 1;
            case LOST -> 2;
        };
    }
}
