package dev.drydock.lab.wire;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/** Writes values as bytes for {@link Input}. Small numbers take one byte: seven bits in each, the lowest first. */
final class Output {
    private byte[] bytes = new byte[1 << 12];
    private int size;

    Output number(long value) {
        if (bytes.length - size < 10) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        long rest = value;
        while ((rest >>> 7) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    Output real(double value) {
        return number(Double.doubleToLongBits(value));
    }

    @SuppressWarnings("EnumOrdinal") // Writer and reader are the same build.
    Output constant(Enum<?> value) {
        return number(value.ordinal());
    }

    /** Writes a text, which may be null. */
    Output text(String value) {
        if (value == null) {
            return number(0);
        }
        number(value.length() + 1L);
        for (int i = 0; i < value.length(); i++) {
            number(value.charAt(i));
        }
        return this;
    }

    <T> Output list(Collection<T> values, Consumer<T> writer) {
        number(values.size());
        values.forEach(writer);
        return this;
    }

    /** Writes a map, whose keys must be strings. */
    <T> Output map(Map<?, T> values, Consumer<T> writer) {
        return list(values.entrySet(), each -> {
            text((String) each.getKey());
            writer.accept(each.getValue());
        });
    }

    byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }
}
