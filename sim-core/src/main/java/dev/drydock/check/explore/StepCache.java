package dev.drydock.check.explore;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Remembers a number for recent pairs of numbers, and forgets others. Threads may share it without a lock. */
final class StepCache {
    static final int UNKNOWN = Integer.MIN_VALUE;

    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(Entry[].class);

    private record Entry(int one, int other, int value) {}

    private final Entry[] entries;

    StepCache(int bits) {
        entries = new Entry[1 << bits];
    }

    int get(int one, int other) {
        Entry entry = (Entry) SLOT.getAcquire(entries, slot(one, other));
        return entry != null && entry.one() == one && entry.other() == other ? entry.value() : UNKNOWN;
    }

    void put(int one, int other, int value) {
        SLOT.setRelease(entries, slot(one, other), new Entry(one, other, value));
    }

    private int slot(int one, int other) {
        return (int) Seen.mix(((long) one << 32) | other) & (entries.length - 1);
    }
}
