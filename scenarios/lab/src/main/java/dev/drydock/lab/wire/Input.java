package dev.drydock.lab.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reads the values that {@link Output} has written, in the same order. */
final class Input {
    private final byte[] bytes;
    private int at;

    Input(byte[] bytes) {
        this.bytes = bytes;
    }

    long number() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    int integer() {
        return (int) number();
    }

    double real() {
        return Double.longBitsToDouble(number());
    }

    <E> E constant(E[] all) {
        return all[integer()];
    }

    String text() {
        int length = integer() - 1;
        if (length < 0) {
            return null;
        }
        char[] letters = new char[length];
        for (int i = 0; i < length; i++) {
            letters[i] = (char) number();
        }
        return new String(letters);
    }

    <T> List<T> list(Supplier<T> reader) {
        List<T> values = new ArrayList<>();
        for (int left = integer(); left > 0; left--) {
            values.add(reader.get());
        }
        return values;
    }

    <T> SortedMap<String, T> map(Supplier<T> reader) {
        SortedMap<String, T> values = new TreeMap<>();
        for (int left = integer(); left > 0; left--) {
            values.put(text(), reader.get());
        }
        return values;
    }
}
