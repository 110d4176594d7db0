package dev.drydock.check;

import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Arrays;
import java.util.List;

/**
 * What the operations on one key say about each value, if no value is stored twice. Values are numbered: 0 is the initial
 * one, and the others follow in the order of the operations that store them.
 *
 * <p>Here an operation ends a nanosecond before it completes. That only excludes orders, and it keeps the operations of
 * one process apart.
 */
final class UniqueValues {
    static final int INITIAL = 0;
    static final int NONE = -1;
    static final long NEVER = Long.MAX_VALUE;

    /** Keeps texts with equal hash codes from taking quadratic time. */
    private static final int MOST_PROBES = 64;

    /** When the operation that stores the value was invoked. */
    final long[] offered;

    /** When the value must have been stored: the first end of an operation that stored or saw it, or never. */
    final long[] due;

    /** Until when the value must stay: the last invocation of an operation that stored or saw it. */
    final long[] held;

    /** When the value must have been replaced: the first end of a compare-and-set that expected it and failed, or never. */
    final long[] gone;

    /** The value that a compare-and-set stored in its place, or {@link #NONE}. */
    final int[] next;

    /** The value that the operation which stores it expects; null for a write. */
    private final String[] expected;

    private final String[] texts;

    /** A hash table with linear probing of the numbers of values plus one. */
    private final int[] table;

    private int count;

    private UniqueValues(int most) {
        offered = new long[most];
        due = new long[most];
        held = new long[most];
        gone = new long[most];
        next = new int[most];
        expected = new String[most];
        texts = new String[most];
        table = new int[4 * Integer.highestOneBit(most)];
        Arrays.fill(gone, NEVER);
        Arrays.fill(next, NONE);
    }

    /** Returns null if a value is stored twice, replaced by two compare-and-sets, or seen without being stored. */
    static UniqueValues of(List<Operation> operations, CheckOptions options) {
        int most = 1;
        for (int i = 0; i < operations.size(); i++) {
            most += stored(operations.get(i)) == null ? 0 : 1;
        }
        UniqueValues values = new UniqueValues(most);
        boolean fits = values.add(options.initial().orElse(OperationValues.NIL), Long.MIN_VALUE, Long.MIN_VALUE);
        for (int i = 0; fits && i < operations.size(); i++) {
            fits = values.store(operations.get(i));
        }
        for (int i = 0; fits && i < operations.size(); i++) {
            fits = values.observe(operations.get(i), options.failedCas());
        }
        return fits && values.link() ? values : null;
    }

    /** Returns the new value that an operation stores if it takes effect; null if there is none. */
    static String stored(Operation operation) {
        return operation.outcome() == Outcome.FAIL ? null : OperationValues.made(operation);
    }

    private boolean store(Operation operation) {
        String value = stored(operation);
        if (value == null) {
            return true;
        }
        expected[count] = OperationValues.seen(operation);
        return add(value, operation.invokedNanos(), operation.outcome() == Outcome.OK ? end(operation) : NEVER);
    }

    private boolean add(String value, long invoked, long end) {
        int slot = slot(value);
        if (slot == NONE || table[slot] != 0) {
            return false;
        }
        texts[count] = value;
        offered[count] = invoked;
        held[count] = invoked;
        due[count] = end;
        table[slot] = ++count;
        return true;
    }

    private boolean observe(Operation operation, FailedCas reading) {
        if (!KeyOperations.matters(operation, reading) || operation.outcome() == Outcome.INFO) {
            return true;
        }
        if (operation.invokedNanos() == operation.completedNanos()) {
            return false;
        }
        String seen = OperationValues.seen(operation);
        int value = seen == null ? NONE : number(seen);
        if (operation.outcome() == Outcome.FAIL) {
            if (value != NONE && !failsBefore(operation, value)) {
                gone[value] = Math.min(gone[value], end(operation));
            }
        } else if (value != NONE) {
            due[value] = Math.min(due[value], end(operation));
            held[value] = Math.max(held[value], operation.invokedNanos());
        } else {
            return seen == null;
        }
        return true;
    }

    /** Returns true if a compare-and-set can fail before the value that it expected is stored, whenever that is. */
    boolean failsBefore(Operation failed, int value) {
        return value != INITIAL && failed.invokedNanos() <= offered[value];
    }

    /** Links each value that a compare-and-set must have stored to the one that it replaced. */
    private boolean link() {
        for (int last = 1; last < count; last++) {
            for (int value = last; isNeeded(value) && expected[value] != null; ) {
                int before = number(expected[value]);
                if (before == NONE || (next[before] != NONE && next[before] != value)) {
                    return false;
                }
                if (next[before] == value) {
                    break;
                }
                next[before] = value;
                value = before;
            }
        }
        return true;
    }

    private static long end(Operation operation) {
        return operation.completedNanos() - 1;
    }

    int count() {
        return count;
    }

    /** Returns true if the key must have held the value at some time. */
    boolean isNeeded(int value) {
        return due[value] != NEVER || next[value] != NONE;
    }

    /** Returns true if a write stores the value. */
    boolean isWritten(int value) {
        return value != INITIAL && expected[value] == null;
    }

    /** Returns the number of a value, or {@link #NONE}. */
    int number(String value) {
        int slot = slot(value);
        return slot == NONE ? NONE : table[slot] - 1;
    }

    private int slot(String value) {
        int mask = table.length - 1;
        int slot = (value.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
        for (int probes = 0; probes < MOST_PROBES; probes++) {
            if (table[slot] == 0 || texts[table[slot] - 1].equals(value)) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return NONE;
    }
}
