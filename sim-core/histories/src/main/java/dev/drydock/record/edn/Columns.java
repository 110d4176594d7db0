package dev.drydock.record.edn;

import java.util.Arrays;

/** Arrays that grow without copying. A stretch that holds only zeros or nulls takes no memory. */
final class Columns {
    private static final int BITS = 12;
    private static final int LENGTH = 1 << BITS;
    private static final int MASK = LENGTH - 1;

    private Columns() {}

    static final class Ints {
        private int[][] chunks = new int[0][];

        void set(int row, int value) {
            int chunk = row >> BITS;
            if (chunk >= chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunk + 1);
            }
            if (chunks[chunk] == null) {
                if (value == 0) {
                    return;
                }
                chunks[chunk] = new int[LENGTH];
            }
            chunks[chunk][row & MASK] = value;
        }

        int get(int row) {
            int[] chunk = row >> BITS < chunks.length ? chunks[row >> BITS] : null;
            return chunk == null ? 0 : chunk[row & MASK];
        }
    }

    static final class Longs {
        private long[][] chunks = new long[0][];

        void set(int row, long value) {
            int chunk = row >> BITS;
            if (chunk >= chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunk + 1);
            }
            if (chunks[chunk] == null) {
                if (value == 0) {
                    return;
                }
                chunks[chunk] = new long[LENGTH];
            }
            chunks[chunk][row & MASK] = value;
        }

        long get(int row) {
            long[] chunk = row >> BITS < chunks.length ? chunks[row >> BITS] : null;
            return chunk == null ? 0 : chunk[row & MASK];
        }
    }

    static final class Of<T> {
        private Object[][] chunks = new Object[0][];

        void set(int row, T value) {
            int chunk = row >> BITS;
            if (chunk >= chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunk + 1);
            }
            if (chunks[chunk] == null) {
                if (value == null) {
                    return;
                }
                chunks[chunk] = new Object[LENGTH];
            }
            chunks[chunk][row & MASK] = value;
        }

        @SuppressWarnings("unchecked")
        T get(int row) {
            Object[] chunk = row >> BITS < chunks.length ? chunks[row >> BITS] : null;
            return chunk == null ? null : (T) chunk[row & MASK];
        }
    }
}
