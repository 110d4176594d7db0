package dev.drydock.protocol;

/**
 * Reads what {@link Packer} wrote. All methods throw {@link IllegalArgumentException} if the bytes do not have the
 * expected form.
 */
public final class Unpacker {
    private final Bytes bytes;
    private int place;

    public Unpacker(Bytes bytes) {
        this.bytes = bytes;
    }

    /** Reads a number. */
    public long number() {
        long rest = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int octet = octet();
            rest |= (long) (octet & 0x7f) << shift;
            if (octet < 0x80) {
                return (rest >>> 1) ^ -(rest & 1);
            }
        }
        throw new IllegalArgumentException("a number must have at most 64 bits");
    }

    /** Reads the number of elements that follow. */
    public int count() {
        long count = number();
        if (count < 0 || count > bytes.size() - place) {
            throw new IllegalArgumentException("invalid number of elements: " + count);
        }
        return (int) count;
    }

    /** Reads a text. */
    public String text() {
        int length = count();
        StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            text.append((char) number());
        }
        return text.toString();
    }

    /** Reads bytes. */
    public Bytes bytes() {
        int length = count();
        place += length;
        return bytes.slice(place - length, place);
    }

    /** Returns true if everything has been read. */
    public boolean atEnd() {
        return place == bytes.size();
    }

    private int octet() {
        if (atEnd()) {
            throw new IllegalArgumentException("the data ends too early");
        }
        return bytes.at(place++);
    }
}
