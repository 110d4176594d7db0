package dev.drydock.sim.service.queue;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the messages that a later one with their key overtakes while they are in another queue. */
final class KeyOrder {
    /** By key: the serial numbers of the messages that are away, and have not been overtaken. */
    private final Map<Long, TreeSet<Long>> ahead = new TreeMap<>();

    void leaves(long key, long serial) {
        ahead.computeIfAbsent(key, any -> new TreeSet<>()).add(serial);
    }

    /** Notes a message that is done, and returns true if it was away and has kept its place. */
    boolean done(long key, long serial) {
        TreeSet<Long> serials = ahead.isEmpty() ? null : ahead.get(key);
        while (serials != null && !serials.isEmpty() && serials.first() < serial) {
            ended(key, serials.first());
        }
        return serials != null && serials.contains(serial);
    }

    /** Forgets a message that had left. */
    void ended(long key, long serial) {
        TreeSet<Long> serials = ahead.get(key);
        if (serials != null && serials.remove(serial) && serials.isEmpty()) {
            ahead.remove(key);
        }
    }
}
