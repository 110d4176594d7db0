package dev.drydock.protocol;

import java.util.Arrays;

/** Serialises numbers and texts; {@link Unpacker} reads them in the same order. */
public final class Packer {
    private byte[] bytes = new byte[64];
    private int size;

    /** Number of zeros after {@link #size} that are only stored if something follows them. */
    private int zeros;

    /** Writes a number; numbers near 0 take the fewest bytes. */
    public Packer number(long number) {
        long rest = (number << 1) ^ (number >> 63);
        while ((rest & ~0x7fL) != 0) {
            octet((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        octet((int) rest);
        return this;
    }

    /** Writes a text. */
    public Packer text(String text) {
        number(text.length());
        for (int i = 0; i < text.length(); i++) {
            number(text.charAt(i));
        }
        return this;
    }

    /** Writes the number of bytes, then the bytes. */
    public Packer bytes(Bytes more) {
        number(more.size());
        for (int i = 0; i < more.stored(); i++) {
            octet(more.at(i));
        }
        zeros = more.size() - more.stored();
        return this;
    }

    /** Returns everything written so far. */
    public Bytes packed() {
        return Bytes.of(Arrays.copyOf(bytes, size)).plusZeros(zeros);
    }

    /** Returns the number of bytes that {@link #text} writes for this many digits and dots. */
    static int sizeOfText(int length) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(2L * length + 1);
        return (bits + 6) / 7 + length;
    }

    private void octet(int value) {
        size += zeros;
        zeros = 0;
        if (size >= bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + 1, 2 * bytes.length));
        }
        bytes[size++] = (byte) value;
    }
}
