package dev.drydock.live.system;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Writes a message of Protocol Buffers, and finds fields in one. etcd's three calls do not justify a library of 2 MB. */
final class Protobuf {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Adds a field that is a number, a boolean or a constant of an enum; it must not be negative. */
    Protobuf number(int field, int value) {
        varint(field << 3 | VARINT);
        varint(value);
        return this;
    }

    Protobuf text(int field, String value) {
        return delimited(field, value.getBytes(StandardCharsets.UTF_8));
    }

    Protobuf message(int field, Protobuf value) {
        return delimited(field, value.bytes());
    }

    byte[] bytes() {
        return out.toByteArray();
    }

    private Protobuf delimited(int field, byte[] value) {
        varint(field << 3 | DELIMITED);
        varint(value.length);
        out.writeBytes(value);
        return this;
    }

    private void varint(int value) {
        int rest = value;
        for (; rest > 0x7f; rest >>>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
    }

    /**
     * Returns the bytes of the first field with this number. Writers leave out fields that are 0, false or empty.
     *
     * @throws UncheckedIOException if the message is malformed
     */
    static Optional<byte[]> field(byte[] message, int field) {
        ByteBuffer in = ByteBuffer.wrap(message);
        while (in.hasRemaining()) {
            long tag = readVarint(in);
            long length = switch ((int) (tag & 7)) {
                case VARINT -> {
                    ByteBuffer ahead = in.slice();
                    readVarint(ahead);
                    yield ahead.position();
                }
                case FIXED_64 -> Long.BYTES;
                case DELIMITED -> readVarint(in);
                case FIXED_32 -> Integer.BYTES;
                default -> throw malformed();
            };
            if (length < 0 || length > in.remaining()) {
                throw malformed();
            }
            int end = in.position() + (int) length;
            if (tag >>> 3 == field) {
                return Optional.of(Arrays.copyOfRange(message, in.position(), end));
            }
            in.position(end);
        }
        return Optional.empty();
    }

    /** Returns the value of a boolean field. */
    static boolean isTrue(byte[] message, int field) {
        return field(message, field)
                .filter(value -> readVarint(ByteBuffer.wrap(value)) != 0)
                .isPresent();
    }

    private static long readVarint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static UncheckedIOException malformed() {
        return new UncheckedIOException(new IOException("the answer is not a message of Protocol Buffers"));
    }
}
