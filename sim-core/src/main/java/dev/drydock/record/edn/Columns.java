package dev.drydock.record.edn;

import java.util.ArrayList;
import java.util.List;

/** Arrays that grow without copying. A stretch that holds only zeros or nulls takes no memory. */
final class Columns {
    private static final int BITS = 12;
    private static final int LENGTH = 1 << BITS;

    private Columns() {}

    private static <C> C chunk(List<C> chunks, int row) {
        return row >> BITS < chunks.size() ? chunks.get(row >> BITS) : null;
    }

    private static <C> C put(List<C> chunks, int row, C chunk) {
        while (chunks.size() <= row >> BITS) {
            chunks.add(null);
        }
        chunks.set(row >> BITS, chunk);
        return chunk;
    }

    static final class Ints {
        private final List<int[]> chunks = new ArrayList<>();

        void set(int row, int value) {
            int[] chunk = chunk(chunks, row);
            if (chunk != null || value != 0) {
                (chunk == null ? put(chunks, row, new int[LENGTH]) : chunk)[row % LENGTH] = value;
            }
        }

        int get(int row) {
            int[] chunk = chunk(chunks, row);
            return chunk == null ? 0 : chunk[row % LENGTH];
        }
    }

    static final class Longs {
        private final Ints low = new Ints();
        private final Ints high = new Ints();

        void set(int row, long value) {
            low.set(row, (int) value);
            high.set(row, (int) (value >> Integer.SIZE));
        }

        long get(int row) {
            return (long) high.get(row) << Integer.SIZE | Integer.toUnsignedLong(low.get(row));
        }
    }

    static final class Of<T> {
        private final List<Object[]> chunks = new ArrayList<>();

        void set(int row, T value) {
            Object[] chunk = chunk(chunks, row);
            if (chunk != null || value != null) {
                (chunk == null ? put(chunks, row, new Object[LENGTH]) : chunk)[row % LENGTH] = value;
            }
        }

        @SuppressWarnings("unchecked")
        T get(int row) {
            Object[] chunk = chunk(chunks, row);
            return chunk == null ? null : (T) chunk[row % LENGTH];
        }
    }
}
