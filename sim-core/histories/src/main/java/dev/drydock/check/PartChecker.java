package dev.drydock.check;

import java.util.function.BooleanSupplier;

/** Tests whether parts of a key's history have no order, with limits for each part and for all together. */
final class PartChecker {
    private static final long FEWEST = 5_000;
    private static final int TIMES_THE_LAST = 8;

    /** Number of operations that can be read in the time of one search step. */
    private static final int READ_PER_STEP = 8;

    private final BooleanSupplier stop;
    private long spent;
    private long left;
    private long each = FEWEST;
    private boolean unsure;

    /**
     * @param steps maximum number of steps for all tests together
     */
    PartChecker(long steps, BooleanSupplier stop) {
        left = steps;
        this.stop = stop;
    }

    /**
     * Returns true if a part certainly has no order. The limit is a multiple of the steps needed for the last such
     * part.
     */
    boolean isWrong(KeyOperations operations, KeyPart part) {
        return isWrong(operations, part, each);
    }

    /** Returns true if a part certainly has no order, with another limit. */
    boolean isWrong(KeyOperations operations, KeyPart part, long steps) {
        if (isOver()) {
            return false;
        }
        Budget budget = new Budget(Math.min(steps, left), stop);
        Search.Result result = new Search(operations.history(part)).run(budget);
        long cost = budget.spent() + 1 + part.all().cardinality() / READ_PER_STEP;
        spent += cost;
        left -= cost;
        unsure |= result == Search.Result.UNDECIDED;
        if (result == Search.Result.IMPOSSIBLE) {
            each = Math.max(FEWEST, TIMES_THE_LAST * budget.spent());
        }
        return result == Search.Result.IMPOSSIBLE;
    }

    /** Returns the number of steps of all tests. */
    long spent() {
        return spent;
    }

    /** Returns true if no more tests can be made. */
    boolean isOver() {
        if (left > 0 && stop.getAsBoolean()) {
            left = 0;
        }
        unsure |= left <= 0;
        return left <= 0;
    }

    /** Clears the mark that a test was inconclusive. */
    void beginAgain() {
        unsure = false;
    }

    /** Returns true if every test since {@link #beginAgain} was conclusive. */
    boolean areSure() {
        return !unsure;
    }
}
