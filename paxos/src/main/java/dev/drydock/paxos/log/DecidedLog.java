package dev.drydock.paxos.log;

import dev.drydock.protocol.collection.LongMap;
import dev.drydock.protocol.collection.SharedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The slots that this node knows to be decided. Slots without a gap before them are applied.
 *
 * <p>Invariant: {@code firstKept <= snapshot.slot() + 1}, and {@code beyond} contains only slots after the first
 * undecided one.
 *
 * @param snapshot this node's latest snapshot
 * @param firstKept the first slot whose value is kept
 * @param applied the values from there up to the first gap
 * @param beyond the values after the first gap
 */
public record DecidedLog(Snapshot snapshot, long firstKept, SharedList<Value> applied, LongMap<Value> beyond) {
    /** A log without decided slots. */
    public static final DecidedLog EMPTY = after(Snapshot.NONE);

    /** Returns a log that consists of a snapshot only. */
    public static DecidedLog after(Snapshot snapshot) {
        return new DecidedLog(snapshot, snapshot.slot() + 1, SharedList.empty(), LongMap.empty());
    }

    /** The last applied slot; 0 if there is none. */
    public long lastApplied() {
        return firstKept - 1 + applied.size();
    }

    /** The first slot that is not known to be decided. */
    public long firstUndecided() {
        return lastApplied() + 1;
    }

    /** The last slot that is known to be decided; 0 if there is none. */
    public long lastDecided() {
        return beyond.lastKeyOr(lastApplied());
    }

    /** Whether a slot is known to be decided. */
    public boolean isDecided(long slot) {
        return slot <= lastApplied() || beyond.contains(slot);
    }

    /** Whether an undecided slot is followed by a decided one. */
    public boolean hasGap() {
        return !beyond.isEmpty();
    }

    /** Returns the value of a slot; empty if it is undecided or has been discarded. */
    public Optional<Value> value(long slot) {
        return slot >= firstKept && slot <= lastApplied()
                ? Optional.of(applied.get((int) (slot - firstKept)))
                : beyond.get(slot);
    }

    /** Returns this log with one more decided slot, and applies everything up to the next gap. */
    public DecidedLog with(Decision decision) {
        if (isDecided(decision.slot())) {
            return this;
        }
        if (decision.slot() != firstUndecided()) {
            return new DecidedLog(snapshot, firstKept, applied, beyond.with(decision.slot(), decision.value()));
        }
        SharedList<Value> longer = applied.append(decision.value());
        LongMap<Value> rest = beyond;
        while (!rest.isEmpty() && rest.firstKey() == firstKept + longer.size()) {
            longer = longer.append(rest.get(rest.firstKey()).orElseThrow());
            rest = rest.above(rest.firstKey());
        }
        return new DecidedLog(snapshot, firstKept, longer, rest);
    }

    /** Visits the decisions that are kept here and were unknown in an earlier version, in order. */
    public void forEachSince(DecidedLog before, LongMap.Visitor<Value> visitor) {
        for (long slot = Math.max(before.firstUndecided(), firstKept); slot <= lastApplied(); slot++) {
            if (!before.isDecided(slot)) {
                visitor.visit(slot, applied.get((int) (slot - firstKept)));
            }
        }
        beyond.forEachChange(before.beyond, visitor);
    }

    /** Returns a map by slot without the slots that are decided. */
    public <V> LongMap<V> undecided(LongMap<V> bySlot) {
        LongMap<V> rest = bySlot.above(lastApplied());
        long last = beyond.lastKeyOr(0);
        for (long slot = rest.keyAbove(0); slot > 0 && slot <= last; slot = rest.keyAbove(slot)) {
            rest = beyond.contains(slot) ? rest.without(slot) : rest;
        }
        return rest;
    }

    /** Returns all decisions after a slot that are kept. */
    public List<Decision> after(long slot) {
        List<Decision> decisions = new ArrayList<>();
        for (long next = Math.max(slot + 1, firstKept); next <= lastApplied(); next++) {
            decisions.add(new Decision(next, applied.get((int) (next - firstKept))));
        }
        beyond.above(slot).forEach((at, value) -> decisions.add(new Decision(at, value)));
        return decisions;
    }

    /**
     * Returns this log with a new snapshot of its own. The last {@code keep} slots before it are kept for nodes that
     * lag slightly; earlier ones are discarded.
     */
    public DecidedLog checkpointed(Snapshot taken, long keep) {
        long first = Math.max(firstKept, taken.slot() + 1 - keep);
        SharedList<Value> rest = applied;
        if (first > firstKept) {
            rest = SharedList.empty();
            for (long slot = first; slot <= lastApplied(); slot++) {
                rest = rest.append(applied.get((int) (slot - firstKept)));
            }
        }
        return new DecidedLog(taken, first, rest, beyond);
    }

    /** Returns this log with another node's snapshot in place of all slots that it covers. */
    public DecidedLog installed(Snapshot other) {
        DecidedLog log = after(other);
        for (Decision decision : after(other.slot())) {
            log = log.with(decision);
        }
        return log;
    }
}
