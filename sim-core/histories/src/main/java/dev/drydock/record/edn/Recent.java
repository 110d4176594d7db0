package dev.drydock.record.edn;

/** Lets equal values that occur close to each other share one object, so that a long history needs less memory. */
final class Recent<T> {
    private static final int BITS = 14;

    private final Object[] values = new Object[1 << BITS];

    @SuppressWarnings("unchecked")
    T shared(T value) {
        if (value == null) {
            return null;
        }
        int slot = (value.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - BITS);
        if (!value.equals(values[slot])) {
            values[slot] = value;
        }
        return (T) values[slot];
    }
}
