package dev.drydock.engine.node;

import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The timers of one node, for drivers without an event queue: one slot for each timer name. A protocol has only a few
 * timers and nearly always restarts them before they fire. So starting one is a single write, and finding the next one
 * checks all slots.
 */
public final class Deadlines {
    /** The deadline of a timer that is not running. */
    public static final long NEVER = Long.MAX_VALUE;

    private TimerName[] names = {};
    private long[] deadlines = {};

    /** Starts a timer, or restarts it if it is running. */
    public void set(TimerName name, long at) {
        int slot = name.ordinal();
        if (slot >= names.length) {
            int from = names.length;
            names = Arrays.copyOf(names, slot + 4);
            deadlines = Arrays.copyOf(deadlines, slot + 4);
            Arrays.fill(deadlines, from, deadlines.length, NEVER);
        }
        names[slot] = name;
        deadlines[slot] = at;
    }

    /** Cancels a timer; has no effect if it is not running. */
    public void cancel(TimerName name) {
        if (name.ordinal() < deadlines.length) {
            deadlines[name.ordinal()] = NEVER;
        }
    }

    /** Cancels all timers. */
    public void clear() {
        Arrays.fill(deadlines, NEVER);
    }

    /** Multiplies what is left of each timer by a factor. */
    public void stretch(long now, double factor) {
        names().forEach(name -> set(name, now + (long) ((of(name) - now) * factor)));
    }

    /** Returns the next deadline; {@link #NEVER} if no timer is running. */
    public long next() {
        return deadlines.length == 0 ? NEVER : deadlines[first()];
    }

    /**
     * Returns the name of the next timer to fire, the first in the protocol's order if several are due at once. At
     * least one must be running.
     */
    public TimerName nextName() {
        return names[first()];
    }

    /** Returns the deadline of a timer; {@link #NEVER} if it is not running. */
    public long of(TimerName name) {
        return name.ordinal() < deadlines.length ? deadlines[name.ordinal()] : NEVER;
    }

    /** Returns the names of the running timers, in the protocol's order. */
    public List<TimerName> names() {
        List<TimerName> set = new ArrayList<>();
        for (int slot = 0; slot < deadlines.length; slot++) {
            if (deadlines[slot] != NEVER) {
                set.add(names[slot]);
            }
        }
        return set;
    }

    /** Fires all timers that are due, in order of their deadlines. Timers started meanwhile wait for the next call. */
    public void fire(long now, Consumer<TimerName> fired) {
        for (int left = deadlines.length; left > 0; left--) {
            int first = first();
            if (deadlines[first] > now) {
                return;
            }
            deadlines[first] = NEVER;
            fired.accept(names[first]);
        }
    }

    private int first() {
        int first = 0;
        for (int slot = 1; slot < deadlines.length; slot++) {
            if (deadlines[slot] < deadlines[first]) {
                first = slot;
            }
        }
        return first;
    }
}
