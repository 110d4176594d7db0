package dev.drydock.paxos.invariant;

/**
 * What an invariant remembers about slots that it forgets in order. They are kept in a ring, which grows to the
 * distance from the first to the last of them.
 *
 * @param <T> what is remembered about one slot
 */
final class SlotMemory<T> {
    private Object[] ring = new Object[16];
    private long forgotten;

    /** Returns what is remembered about a slot, or null. */
    @SuppressWarnings("unchecked") // nothing else is stored
    T find(long slot) {
        return slot <= forgotten || slot - forgotten > ring.length ? null : (T) ring[place(slot, ring)];
    }

    /** Remembers something about a slot, unless the slot has been forgotten. */
    void put(long slot, T what) {
        if (slot > forgotten) {
            if (slot - forgotten > ring.length) {
                grow(Math.toIntExact(Long.highestOneBit(slot - forgotten - 1) << 1));
            }
            ring[place(slot, ring)] = what;
        }
    }

    /** Removes what is remembered about one slot. */
    void remove(long slot) {
        if (find(slot) != null) {
            ring[place(slot, ring)] = null;
        }
    }

    /** Forgets all slots up to this one, for good. */
    void forgetUpTo(long slot) {
        for (long next = Math.min(slot, forgotten + ring.length); next > forgotten; next--) {
            ring[place(next, ring)] = null;
        }
        forgotten = Math.max(forgotten, slot);
    }

    /** Returns the last slot that has been forgotten; 0 if there is none. */
    long forgotten() {
        return forgotten;
    }

    /** Returns a slot after which nothing is remembered. */
    long limit() {
        return forgotten + ring.length;
    }

    private void grow(int length) {
        Object[] larger = new Object[length];
        for (long slot = forgotten + 1; slot <= limit(); slot++) {
            larger[place(slot, larger)] = ring[place(slot, ring)];
        }
        ring = larger;
    }

    private static int place(long slot, Object[] in) {
        return (int) slot & (in.length - 1);
    }
}
