package dev.drydock.paxos.multi.role;

import dev.drydock.paxos.multi.log.Value;
import dev.drydock.protocol.collection.SharedList;
import java.util.List;

/**
 * The queue of values that wait for the window, first in, first out.
 *
 * @param values the waiting values, after those that were already taken
 * @param taken number of values at the beginning that were already taken
 */
public record Backlog(SharedList<Value> values, int taken) {
    private static final Backlog EMPTY = new Backlog(SharedList.empty(), 0);

    /** Returns an empty queue. */
    public static Backlog empty() {
        return EMPTY;
    }

    /** Number of waiting values. */
    public int size() {
        return values.size() - taken;
    }

    /** Whether a change of members waits. */
    public boolean changesMembers() {
        return first(size()).stream().anyMatch(Value.Reconfiguration.class::isInstance);
    }

    /** Returns this queue with one more value. */
    public Backlog with(Value value) {
        return new Backlog(values.append(value), taken);
    }

    /** Returns the first {@code count} waiting values. */
    public List<Value> first(int count) {
        return values.slice(taken, taken + count);
    }

    /** Returns this queue without the first {@code count} waiting values. */
    public Backlog without(int count) {
        if (count == size()) {
            return EMPTY;
        }
        return 2 * (taken + count) < values.size() || taken + count < 128
                ? new Backlog(values, taken + count)
                : new Backlog(compact(values.slice(taken + count, values.size())), 0);
    }

    private static SharedList<Value> compact(List<Value> waiting) {
        SharedList<Value> fresh = SharedList.empty();
        for (Value value : waiting) {
            fresh = fresh.append(value);
        }
        return fresh;
    }
}
