package dev.drydock.imports.trace;

import java.util.Arrays;
import java.util.BitSet;

/** Links spans to their parents, in linear time and without recursion. */
final class SpanTree {
    static final int NONE = -1;

    /** By span: its parent, or {@link #NONE}. */
    final int[] parent;

    /** The usable spans, each after its parent. */
    final int[] order;

    private final Spans spans;

    SpanTree(Spans spans) {
        this.spans = spans;
        this.parent = none(spans.size);
        BitSet usable = usable();
        link(usable);
        this.order = parentsFirst(usable);
        Arrays.stream(order).forEach(usable::clear);
        usable.stream().forEach(span -> spans.service[span].count(Flaw.CIRCULAR));
    }

    static int[] none(int size) {
        int[] spans = new int[size];
        Arrays.fill(spans, NONE);
        return spans;
    }

    private BitSet usable() {
        BitSet usable = new BitSet();
        Index seen = new Index(spans.size);
        for (int span = 0; span < spans.size; span++) {
            long identity = Spans.hash(Spans.hash(key(span), spans.start[span] / 1000), spans.flags[span]);
            if (spans.start[span] <= 0 || spans.duration(span) < 0) {
                spans.service[span].count(Flaw.UNTIMED);
            } else if (seen.put(identity, span) != NONE) {
                spans.service[span].count(Flaw.DUPLICATE);
            } else {
                usable.set(span);
            }
        }
        return usable;
    }

    private void link(BitSet usable) {
        Index byId = new Index(spans.size);
        // Zipkin's libraries give both sides of a call one id. Servers come last, so that children find them.
        for (boolean servers : new boolean[] {false, true}) {
            usable.stream()
                    .filter(span -> spans.is(span, Spans.SERVER) == servers)
                    .forEach(span -> {
                        int other = byId.put(key(span), span);
                        if (other != NONE && servers && spans.is(other, Spans.CLIENT)) {
                            parent[span] = other;
                        } else if (other != NONE) {
                            spans.service[span].count(Flaw.REUSED_ID);
                        }
                    });
        }
        usable.stream()
                .filter(span -> parent[span] == NONE)
                .forEach(span -> parent[span] = byId.get(Spans.hash(spans.trace[span], spans.parentId[span])));
    }

    private long key(int span) {
        return Spans.hash(spans.trace[span], spans.id[span]);
    }

    private int[] parentsFirst(BitSet usable) {
        int[] child = none(spans.size);
        int[] sibling = new int[spans.size];
        int[] queue = new int[spans.size];
        int size = 0;
        for (int span = usable.nextSetBit(0); span >= 0; span = usable.nextSetBit(span + 1)) {
            if (parent[span] == NONE) {
                queue[size++] = span;
            } else {
                sibling[span] = child[parent[span]];
                child[parent[span]] = span;
            }
        }
        for (int next = 0; next < size; next++) {
            for (int span = child[queue[next]]; span != NONE; span = sibling[span]) {
                queue[size++] = span;
            }
        }
        return Arrays.copyOf(queue, size);
    }

    /** Spans by a hash, without an object for each. */
    private static final class Index {
        private final long[] keys;
        private final int[] values;

        Index(int most) {
            keys = new long[2 * most + 1];
            values = none(keys.length);
        }

        int get(long key) {
            return values[slot(key)];
        }

        int put(long key, int span) {
            int slot = slot(key);
            int before = values[slot];
            keys[slot] = key;
            values[slot] = span;
            return before;
        }

        private int slot(long key) {
            int slot = Math.floorMod(key, keys.length);
            while (values[slot] != NONE && keys[slot] != key) {
                slot = (slot + 1) % keys.length;
            }
            return slot;
        }
    }
}
