package dev.drydock.check;

import static dev.drydock.check.UniqueValues.INITIAL;
import static dev.drydock.check.UniqueValues.NEVER;
import static dev.drydock.check.UniqueValues.NONE;

import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An order of one key's operations that was found without a search, which is possible if no value is stored twice, as in
 * every trial. {@link Zones} guesses the order of the values; this class proves it, by giving each value a time at which
 * it is stored. If that fails, nothing is known, and {@link Search} decides.
 */
public final class QuickOrder {
    private static final int INDEX_BITS = 31;

    private final List<Operation> operations;
    private final FailedCas reading;
    private final UniqueValues values;

    /** The position of each value in the order. */
    private final int[] position;

    /** When the value at each position is stored. */
    private final long[] times;

    private int size;

    private QuickOrder(List<Operation> operations, FailedCas reading, UniqueValues values) {
        this.operations = operations;
        this.reading = reading;
        this.values = values;
        position = new int[values.count()];
        times = new long[values.count()];
    }

    /** Returns an order; empty if this method finds none, although there may be one. */
    public static Optional<QuickOrder> of(List<Operation> operations, CheckOptions options) {
        UniqueValues values = UniqueValues.of(operations, options);
        if (values == null) {
            return Optional.empty();
        }
        QuickOrder order = new QuickOrder(operations, options.failedCas(), values);
        return order.prove(Zones.guess(values)) ? Optional.of(order) : Optional.empty();
    }

    /**
     * Stores each value as early as possible. If it is there before it is due and gone in time, each operation has a
     * moment between its invocation and its end at which its result is right.
     */
    private boolean prove(int[] chains) {
        long now = Long.MIN_VALUE;
        long gone = NEVER;
        for (int i = 0; i < chains.length && chains[i] != NONE; i++) {
            for (int value = chains[i]; value != NONE; value = values.next[value]) {
                now = Math.max(now, values.offered[value]);
                if (now > values.due[value] || now > gone) {
                    return false;
                }
                position[value] = size;
                times[size++] = now;
                now = Math.max(now, values.held[value]);
                gone = values.gone[value];
            }
        }
        int needed = 0;
        for (int value = 0; value < values.count(); value++) {
            needed += values.isNeeded(value) ? 1 : 0;
        }
        return gone == NEVER && size == needed;
    }

    /** Returns the operations that take effect or prove something, in this order; they must be given by invocation. */
    public List<Operation> operations() {
        long[] ranked = new long[operations.size()];
        int count = 0;
        for (int i = 0; i < ranked.length; i++) {
            long rank = rank(operations.get(i));
            if (rank != NONE) {
                ranked[count++] = rank << INDEX_BITS | i;
            }
        }
        Arrays.sort(ranked, 0, count);
        List<Operation> order = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            order.add(operations.get((int) (ranked[i] & Integer.MAX_VALUE)));
        }
        return order;
    }

    /** Returns twice the position of the value that an operation stores, or one more for the value that it finds. */
    private long rank(Operation operation) {
        String stored = UniqueValues.stored(operation);
        if (stored != null) {
            int value = values.number(stored);
            return values.isNeeded(value) ? 2L * position[value] : NONE;
        }
        if (operation.outcome() == Outcome.INFO || !KeyOperations.matters(operation, reading)) {
            return NONE;
        }
        int value = values.number(OperationValues.seen(operation));
        if (operation.outcome() == Outcome.OK) {
            return 2L * position[value] + 1;
        }
        int found = lastStoredBefore(operation.invokedNanos());
        boolean waits = value != NONE && values.isNeeded(value) && !values.failsBefore(operation, value);
        return 2L * (waits ? Math.max(found, position[value] + 1) : found) + 1;
    }

    private int lastStoredBefore(long time) {
        return Math.max(INITIAL, SortedTimes.before(times, size, time) - 1);
    }
}
