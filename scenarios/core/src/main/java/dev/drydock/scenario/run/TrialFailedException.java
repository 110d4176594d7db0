package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import java.io.Serial;

/** Thrown by a {@link TrialEngine} for a trial that threw an exception, which is the cause. */
public final class TrialFailedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final transient TrialId trial;

    public TrialFailedException(TrialId trial, RuntimeException cause) {
        super(trial + " failed: " + cause, cause);
        this.trial = trial;
    }

    /** Returns the trial that failed. */
    public TrialId trial() {
        return trial;
    }
}
