package dev.drydock.check;

import java.util.function.BooleanSupplier;

/** The number of steps that searches may still take together. */
final class Budget {
    static final String STEPS_USED_UP = "the step limit was reached";

    private static final int STEPS_BETWEEN_QUESTIONS = 1024;

    private final BooleanSupplier stop;
    private final long steps;
    private long left;
    private boolean stopped;

    Budget(long steps, BooleanSupplier stop) {
        this.steps = steps;
        this.left = steps;
        this.stop = stop;
    }

    /** Takes one step; returns false if none is left or the caller wants to stop. */
    boolean spend() {
        if (left <= 0 || stopped) {
            return false;
        }
        left--;
        if (left % STEPS_BETWEEN_QUESTIONS == 0) {
            stopped = stop.getAsBoolean();
        }
        return !stopped;
    }

    /** Returns the number of steps taken. */
    long spent() {
        return steps - left;
    }
}
