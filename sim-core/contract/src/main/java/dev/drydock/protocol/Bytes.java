package dev.drydock.protocol;

import java.util.Arrays;
import java.util.List;

/** An immutable byte string, such as a snapshot of a state machine or a chunk of one. */
public final class Bytes {
    /** The empty byte string. */
    public static final Bytes EMPTY = new Bytes(new byte[0], 0);

    private final byte[] values;

    /** At least the length of {@link #values}; the bytes after them are 0, and take no memory. */
    private final int size;

    private Bytes(byte[] values, int size) {
        this.values = values;
        this.size = size;
    }

    /** Copies the given bytes. */
    public static Bytes of(byte... values) {
        return new Bytes(values.clone(), values.length);
    }

    /** Returns the number of bytes. */
    public int size() {
        return size;
    }

    /** Returns the number of bytes at the start that take memory. */
    int stored() {
        return values.length;
    }

    /** Appends zeros that take no memory. */
    Bytes plusZeros(int count) {
        return count == 0 ? this : new Bytes(values, Math.addExact(size, count));
    }

    /**
     * Returns the byte at an index, from 0 to 255.
     *
     * @throws IndexOutOfBoundsException unless {@code 0 <= place < size()}
     */
    public int at(int place) {
        return place >= values.length && place < size ? 0 : values[place] & 0xff;
    }

    /**
     * Returns the bytes between two indices, the second excluded.
     *
     * @throws IndexOutOfBoundsException unless {@code 0 <= from <= to <= size()}
     */
    public Bytes slice(int from, int to) {
        if (from < 0 || from > to || to > size) {
            throw new IndexOutOfBoundsException(from + " to " + to + " of " + size + " bytes");
        }
        if (from == 0 && to == size) {
            return this;
        }
        return new Bytes(
                Arrays.copyOfRange(values, Math.min(from, values.length), Math.min(to, values.length)), to - from);
    }

    /** Concatenates byte strings. */
    public static Bytes concat(List<Bytes> parts) {
        int size = 0;
        int stored = 0;
        for (Bytes part : parts) {
            stored = part.values.length == 0 ? stored : size + part.values.length;
            size += part.size();
        }
        byte[] all = new byte[stored];
        int place = 0;
        for (Bytes part : parts) {
            System.arraycopy(part.values, 0, all, Math.min(place, stored), part.values.length);
            place += part.size();
        }
        return new Bytes(all, size);
    }

    /** Appends other bytes to these. */
    public Bytes plus(Bytes more) {
        return more.values.length == 0 ? plusZeros(more.size) : concat(List.of(this, more));
    }

    /** Returns the bytes as a new array. */
    public byte[] toArray() {
        return Arrays.copyOf(values, size);
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof Bytes bytes) || size != bytes.size) {
            return false;
        }
        int stored = Math.max(values.length, bytes.values.length);
        return Arrays.equals(first(stored), bytes.first(stored));
    }

    private byte[] first(int count) {
        return count == values.length ? values : Arrays.copyOf(values, count);
    }

    @Override
    public int hashCode() {
        int hash = Arrays.hashCode(values);
        // Each further zero multiplies it by 31.
        for (int zeros = size - values.length, factor = 31; zeros > 0; zeros >>= 1, factor *= factor) {
            hash *= (zeros & 1) == 0 ? 1 : factor;
        }
        return hash;
    }

    @Override
    public String toString() {
        return size + " bytes";
    }
}
