package dev.drydock.engine;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Whether a process or a machine can act. It is down, frozen or cut off while any reason for that holds, such as a
 * fault, its container or a pause for garbage collection. What it emits passes the gate of its current {@link Boot}.
 */
public final class Life {
    /** What keeps a process from acting. They are independent: a freeze or a cut outlasts a restart. */
    public enum Hold {
        DOWN(1),
        FROZEN(2),
        CUT_OFF(4);

        private final int bit;

        Hold(int bit) {
            this.bit = bit;
        }
    }

    private final Runnable changed;
    /** Empty until the first reason. */
    private Map<Hold, Set<Object>> reasons = Collections.emptySortedMap();
    /** One bit for each hold that has a reason. */
    private int holds;

    private Boot boot = new Boot(this);

    /** Creates the life of a process that runs. */
    public Life() {
        this(() -> {});
    }

    /** @param changed runs after a hold has begun or ended, before the gate releases anything */
    public Life(Runnable changed) {
        this.changed = changed;
    }

    /** Adds or removes a reason, and returns true if that begins or ends the hold. Equal reasons count once. */
    public boolean set(Hold hold, Object reason, boolean applies) {
        note(hold, reason, applies);
        return update();
    }

    /** Replaces all that one reason does in a single change, and returns true if any hold begins or ends. */
    public boolean set(Set<Hold> applying, Object reason) {
        EnumSet.allOf(Hold.class).forEach(hold -> note(hold, reason, applying.contains(hold)));
        return update();
    }

    /** Removes all reasons for a hold, as an operator would, and returns true if there were any. */
    public boolean clear(Hold hold) {
        if (is(hold)) {
            reasons.get(hold).clear();
        }
        return update();
    }

    private void note(Hold hold, Object reason, boolean applies) {
        if (applies && reasons.isEmpty()) {
            reasons = new EnumMap<>(Hold.class);
        }
        if (applies) {
            reasons.computeIfAbsent(hold, any -> new LinkedHashSet<>()).add(reason);
        } else if (is(hold)) {
            reasons.get(hold).remove(reason);
        }
    }

    private boolean update() {
        int before = holds;
        holds = 0;
        reasons.forEach((hold, all) -> holds |= all.isEmpty() ? 0 : hold.bit);
        if (holds == before) {
            return false;
        }
        Boot affected = boot;
        if (is(Hold.DOWN)) {
            boot.end();
        } else if (boot.isOver()) {
            boot = new Boot(this);
        }
        changed.run();
        affected.release();
        return true;
    }

    /** Returns true while any reason for this hold applies. */
    public boolean is(Hold hold) {
        return (holds & hold.bit) != 0;
    }

    /** Returns true if it is neither down nor frozen. */
    public boolean runs() {
        return (holds & ~Hold.CUT_OFF.bit) == 0;
    }

    /** Returns true if it runs and is not cut off. */
    public boolean isHeard() {
        return holds == 0;
    }

    /** Returns its current boot; while it is down, the one that is over. */
    public Boot boot() {
        return boot;
    }

    /** Creates a timer that ends with the boot in which it is set. If it fires during a freeze, it acts at the thaw. */
    public Timer timer(World world, Runnable action) {
        return new ProcessTimer(this, world, action);
    }
}
