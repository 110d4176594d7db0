package dev.drydock.sim;

import java.util.Arrays;

/**
 * The next stretch of time, cut into narrow buckets whose width is one power of two. The buckets are meant to hold half
 * an event each or less, and to fit into the processor's cache together. A bucket is a linked list, last in first out,
 * of nodes in one slab.
 *
 * <p>It is wide, at a cost of 128 KiB per simulation, because an event beyond it is written twice more, and because the
 * processor cannot predict whether an event is beyond it.
 */
final class MiddleRung {
    static final int BUCKETS = 1 << 15;

    private static final int FIRST_NODES = 1024;

    /** Null until the first stretch, as are the other arrays: a simulation with few pending events has none. */
    private int[] heads;

    private long[] occupied;
    /** Node n has the words from n * WORDS; node 0 means none. */
    private long[] slab;

    private int[] links;
    private int free;
    private int unused = 1;
    private long start;
    private int shift;
    private int word;
    private int count;

    /** Sets the empty rung to the stretch that starts at this time, in buckets of 2^shift ns. */
    void restart(long start, int shift) {
        if (heads == null) {
            heads = new int[BUCKETS];
            occupied = new long[BUCKETS / 64];
            slab = new long[FIRST_NODES * EventList.WORDS];
            links = new int[FIRST_NODES];
        }
        this.start = start;
        this.shift = shift;
        this.word = 0;
    }

    int count() {
        return count;
    }

    /** Adds an entry whose time is within the stretch and after all that has been taken. */
    void add(long time, long sequence, long what, long argument) {
        int node = free;
        if (node == 0) {
            node = fresh();
        } else {
            free = links[node];
        }
        link(node, time);
        EventList.put(slab, node * EventList.WORDS, time, sequence, what, argument);
        count++;
    }

    private void link(int node, long time) {
        int bucket = (int) ((time - start) >>> shift);
        // The bits are in the cache, the heads often not; most buckets are empty.
        links[node] = (occupied[bucket >>> 6] & 1L << bucket) == 0 ? 0 : heads[bucket];
        heads[bucket] = node;
        occupied[bucket >>> 6] |= 1L << bucket;
    }

    /**
     * Moves the entries of the first non-empty bucket into the run, and those out of its reach into the heap.
     *
     * @return the last time of that bucket
     */
    long takeFirst(EventRun run, EventHeap heap) {
        int bucket = firstBucket();
        vacateFirst();
        drain(bucket, run, heap);
        return lastOf(bucket);
    }

    /** Removes the first entry if it is alone in its bucket and not after the limit; near must be empty. */
    boolean takeOnly(EventList to, long limit) {
        if (count == 0) {
            return false;
        }
        int node = heads[firstBucket()];
        int at = node * EventList.WORDS;
        if (links[node] != 0 || slab[at] > limit) {
            return false;
        }
        to.load(slab, at);
        vacateFirst();
        links[node] = free;
        free = node;
        count--;
        return true;
    }

    /** Looks at the last two words of entries. */
    interface Viewer {
        void entry(long what, long argument);
    }

    /** Shows up to this number of entries, bucket by bucket. */
    void preview(int most, Viewer viewer) {
        int left = Math.min(most, count);
        for (int w = word; left > 0; w++) {
            for (long bits = occupied[w]; bits != 0 && left > 0; bits &= bits - 1) {
                int node = heads[(w << 6) + Long.numberOfTrailingZeros(bits)];
                for (; node != 0 && left > 0; node = links[node], left--) {
                    viewer.entry(slab[node * EventList.WORDS + 2], slab[node * EventList.WORDS + 3]);
                }
            }
        }
    }

    /** Returns the first non-empty bucket, which must exist; its bit is the lowest of the current word. */
    private int firstBucket() {
        int w = word;
        while (occupied[w] == 0) {
            w++;
        }
        word = w;
        return (w << 6) + Long.numberOfTrailingZeros(occupied[w]);
    }

    /** Marks the {@link #firstBucket} as empty; its head then means nothing. */
    private void vacateFirst() {
        occupied[word] &= occupied[word] - 1;
    }

    private long lastOf(int bucket) {
        return start + ((bucket + 1L) << shift) - 1;
    }

    private void drain(int bucket, EventRun run, EventHeap heap) {
        int node = heads[bucket];
        long[] s = slab;
        int drained = 0;
        while (node != 0) {
            int at = node * EventList.WORDS;
            if (!run.addEarly(s[at], s[at + 1], s[at + 2], s[at + 3])) {
                heap.add(s[at], s[at + 1], s[at + 2], s[at + 3]);
            }
            int next = links[node];
            links[node] = free;
            free = node;
            node = next;
            drained++;
        }
        count -= drained;
    }

    private int fresh() {
        if (unused == links.length) {
            links = Arrays.copyOf(links, 2 * links.length);
            slab = Arrays.copyOf(slab, 2 * slab.length);
        }
        return unused++;
    }
}
