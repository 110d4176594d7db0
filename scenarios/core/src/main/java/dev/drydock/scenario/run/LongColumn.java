package dev.drydock.scenario.run;

import dev.drydock.record.BlockStore;
import dev.drydock.record.LargeList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;

/** A sequence of numbers that grows at its end. All but the last few are in a {@link BlockStore}. */
final class LongColumn {
    private static final int BLOCK = 64;
    private static final long[] NONE = {};

    private final BlockStore store;
    private long[] addresses = NONE;
    private long[] tail = NONE;
    private int size;

    LongColumn(BlockStore store) {
        this.store = store;
    }

    void add(long value) {
        int place = size % BLOCK;
        if (place == tail.length) {
            tail = Arrays.copyOf(tail, size < BLOCK ? Math.max(4, 2 * place) : BLOCK);
        }
        tail[place] = value;
        if (place == BLOCK - 1) {
            int block = size / BLOCK;
            if (block == addresses.length) {
                addresses = Arrays.copyOf(addresses, block + block / 4 + 1);
            }
            addresses[block] = store.put(tail);
            tail = NONE;
        }
        size++;
    }

    int size() {
        return size;
    }

    /** Returns the numbers so far. The list shares the column's arrays, in which no written element ever changes. */
    <E> List<E> as(LongFunction<E> element) {
        return new View<>(store, addresses, tail, size, element);
    }

    private static final class View<E> extends LargeList<E> {
        private final BlockStore store;
        private final long[] addresses;
        private final long[] tail;
        private final int size;
        private final LongFunction<E> element;
        private int lastBlock = -1;
        private long[] last;

        View(BlockStore store, long[] addresses, long[] tail, int size, LongFunction<E> element) {
            this.store = store;
            this.addresses = addresses;
            this.tail = tail;
            this.size = size;
            this.element = element;
        }

        @Override
        public E get(int index) {
            int block = Objects.checkIndex(index, size) / BLOCK;
            return element.apply((block == size / BLOCK ? tail : block(block))[index % BLOCK]);
        }

        private synchronized long[] block(int block) {
            if (block != lastBlock) {
                last = store.get(addresses[block], BLOCK);
                lastBlock = block;
            }
            return last;
        }

        @Override
        public int size() {
            return size;
        }
    }
}
