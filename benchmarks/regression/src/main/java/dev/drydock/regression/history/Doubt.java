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
        /** Lines, dates or other curves suggest another order of the builds, with other steps. */
        UNORDERED,
        /** A result compares a commit with a later build, and is left out. */
        REVERSED,
        /** The measurements suggest a change, but are too few or disagree. */
        UNCONFIRMED,
        /** A comparison in a chain proves a change that is no step. */
        UNLISTED,
        /** The build before a step may have had a part of it, or all. */
        GRADUAL,
        /** A step has another size than the change between its two builds. */
        MIXED,
        /** Changes that were too small by themselves have added up. */
        CREEP,
        /** A change coincides with one of the JDK, the flags, the machine or the way of counting. */
        ENVIRONMENT,
        /** A forked curve has a step from the past that it shares with another. */
        BORROWED
    }
}
