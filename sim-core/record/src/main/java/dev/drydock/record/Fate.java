package dev.drydock.record;

/** What happened to the things that are counted under a {@link Cause}. */
public enum Fate {
    /** They ended without success. */
    FAILED,
    /** They had not ended when the trial did. */
    UNANSWERED,
    /** They were sent or handled once more. Each repetition counts. */
    REPEATED,
    /** They are no loss, but explain a measure, as the replicas that an autoscaler adds do. */
    HAPPENED;

    /** Returns true if such things are lost. */
    public boolean isLoss() {
        return this == FAILED || this == UNANSWERED;
    }
}
