package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A register in which each operation takes effect at one point in time, except where its fault causes errors. */
final class FaultyRegister {

    /** Faults that occur from time to time. */
    enum Fault {
        /** A read returns the value from some operations ago. */
        STALE_CACHE,
        /** A write is acknowledged and lost. */
        LOST_WRITE,
        /** A write is recorded as failed but takes effect. */
        ABORTED_WRITE,
        /** For some time, half of the clients have a separate register. */
        SPLIT_BRAIN,
        /** A write takes effect again later. */
        LATE_RETRY,
        /** A compare-and-set ignores the current value. */
        BLIND_SWAP,
        /** Reads return numbers of another type. */
        OTHER_TYPE
    }

    private static final long GAP = 1000;

    private final Random random;
    private final Fault fault;
    private final int values;
    private final List<String> past = new ArrayList<>();
    private final String[] state = {OperationValues.NIL, OperationValues.NIL};
    private String retried;

    /**
     * @param values number of different values; 0 for a new one in each write
     */
    FaultyRegister(Random random, Fault fault, int values) {
        this.random = random;
        this.fault = fault;
        this.values = values;
    }

    /** Returns operations in order of invocation, from this number of clients; no two events have the same time. */
    List<Operation> operations(int count, int concurrent) {
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long moment = (i + concurrent) * GAP;
            long from = moment - distance(count, concurrent) - i;
            long to = moment + 1 + distance(count, concurrent) + i;
            operations.add(operation(i, from, to));
        }
        operations.sort(Comparator.comparingLong(Operation::invokedNanos));
        return operations;
    }

    /** Returns a distance that gives every operation different times. */
    private long distance(int count, int concurrent) {
        return (long) count * (random.nextInt((int) GAP / 2 * concurrent) / count);
    }

    private Operation operation(int number, long from, long to) {
        boolean errs = random.nextInt(8) == 0;
        int side = fault == Fault.SPLIT_BRAIN && number % 20 > 10 ? number % 2 : 0;
        if (fault == Fault.SPLIT_BRAIN && number % 20 == 10) {
            state[1] = state[0];
        }
        if (retried != null && random.nextInt(4) == 0) {
            state[0] = retried;
            retried = null;
        }
        String before = state[side];
        past.add(before);
        Action action = action(number, errs, side);
        boolean unknown = random.nextInt(12) == 0;
        boolean effective = !unknown || random.nextBoolean();
        Outcome outcome = unknown ? Outcome.INFO : Outcome.OK;
        switch (action) {
            case Action.Read read -> {}
            case Action.Write write when errs && fault == Fault.LOST_WRITE -> {}
            case Action.Write write -> {
                state[side] = effective ? write.value() : before;
                outcome = errs && fault == Fault.ABORTED_WRITE && effective ? Outcome.FAIL : outcome;
                retried = errs && fault == Fault.LATE_RETRY ? write.value() : retried;
            }
            case Action.Cas cas -> {
                boolean swaps = before.equals(cas.expected()) || (errs && fault == Fault.BLIND_SWAP);
                state[side] = effective && swaps ? cas.value() : before;
                outcome = unknown || swaps ? outcome : Outcome.FAIL;
            }
        }
        return new Operation(number, action, from, from, outcome == Outcome.INFO ? Long.MAX_VALUE : to, outcome);
    }

    private Action action(int number, boolean errs, int side) {
        String now = state[side];
        return switch (random.nextInt(5)) {
            case 0, 1 ->
                new Action.Read("x", Optional.of(seen(now, errs)).filter(value -> !value.equals(OperationValues.NIL)));
            case 2, 3 -> new Action.Write("x", value(number));
            default -> new Action.Cas("x", random.nextInt(3) > 0 ? now : value(number / 2), value(number));
        };
    }

    private String seen(String now, boolean errs) {
        if (errs && fault == Fault.STALE_CACHE) {
            return past.get(Math.max(0, past.size() - 1 - random.nextInt(8)));
        }
        return errs && fault == Fault.OTHER_TYPE && !now.equals(OperationValues.NIL) ? now + ".0" : now;
    }

    private String value(int number) {
        return Integer.toString(values == 0 ? number : random.nextInt(values));
    }
}
