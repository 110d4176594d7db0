package dev.drydock.scenario.run;

import java.io.Serial;

/** Ends a run in which a trial threw an exception that is not about wrong input; that is the cause. */
public final class TrialException extends IllegalStateException {
    @Serial
    private static final long serialVersionUID = 1;

    private final int variant;
    private final int trial;

    TrialException(String message, Throwable cause, int variant, int trial) {
        super(message, cause);
        this.variant = variant;
        this.trial = trial;
    }

    /** The position of the trial's variant, from 0. */
    public int variant() {
        return variant;
    }

    /** The number of the trial, from 1. */
    public int trial() {
        return trial;
    }
}
