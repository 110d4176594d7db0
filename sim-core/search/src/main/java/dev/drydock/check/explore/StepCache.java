package dev.drydock.check.explore;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Remembers the memory after a step, for recent pairs of a memory and a step, and forgets others. An entry is a single long,
 * so threads may share the cache without a lock. Its slot implies the low bits of the step, and the steps of one node, whose
 * numbers are close, have neighbouring slots. Numbers that are too large for an entry are not remembered.
 */
final class StepCache {
    static final int UNKNOWN = Integer.MIN_VALUE;

    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int VALUE_BITS = 26;

    /** For the bits of a step that its slot does not imply. The memory gets the other 28. */
    private static final int STEP_BITS = 10;

    private final int bits;
    private final long[] entries;

    StepCache(int bits) {
        this.bits = bits;
        entries = new long[1 << bits];
    }

    int get(int memory, int step) {
        long entry = (long) SLOT.getAcquire(entries, slot(memory, step));
        return entry >>> VALUE_BITS == tag(memory, step)
                ? (int) entry << (32 - VALUE_BITS) >> (32 - VALUE_BITS)
                : UNKNOWN;
    }

    void put(int memory, int step, int value) {
        long tag = tag(memory, step);
        if (tag >>> (64 - VALUE_BITS) == 0 && Math.abs((long) value) < 1 << (VALUE_BITS - 1)) {
            SLOT.setRelease(entries, slot(memory, step), (tag << VALUE_BITS) | (value & ((1 << VALUE_BITS) - 1)));
        }
    }

    /** Is never 0, which marks a free slot, and is too large for an entry if either number is. */
    private long tag(int memory, int step) {
        int high = step >>> bits;
        return high >>> STEP_BITS == 0 ? ((Integer.toUnsignedLong(memory) + 1) << STEP_BITS) | high : -1;
    }

    private int slot(int memory, int step) {
        return (((memory * 0x9e3779b9) >>> (32 - bits)) + step) & (entries.length - 1);
    }
}
