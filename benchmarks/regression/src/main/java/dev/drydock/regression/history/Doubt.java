package dev.drydock.regression.history;

/**
 * A place where a curve may lack a step, or list a wrong one.
 *
 * @param build empty if it concerns the whole curve
 */
public record Doubt(Reason reason, String build) {
    /** What the results leave open. */
    public enum Reason {
        /** The steps do not explain the times. */
        TOO_FEW,
        /** A count rises and falls too often to be exact. */
        NOISY,
        /** A result lacks the quantity. */
        MISSING,
        /** No earlier result has measured the baseline, so a new curve begins. */
        UNLINKED,
        /** The measurements suggest a change, but are too few or disagree. */
        UNCONFIRMED,
        /** A count has left its level, but the build before was already on the way. */
        GRADUAL,
        /** A build and the one before it were counted in different environments. */
        ENVIRONMENT
    }
}
