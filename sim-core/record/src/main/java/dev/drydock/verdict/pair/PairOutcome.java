package dev.drydock.verdict.pair;

/** What can be said about the second of two runs. */
public enum PairOutcome {
    /** A check fails only in it, or a measure is significantly worse. */
    WORSE,
    /** Something is better, and nothing is shown to be worse. */
    BETTER,
    /** Something differs, without making either run the better one. */
    DIFFERENT,
    /** Every measure is equal or within the margin. */
    NO_DIFFERENCE,
    /** No difference is significant, but some may exceed the margin. */
    UNDECIDED,
    /** The runs have nothing in common, or too few trials. */
    NOT_CHECKED;

    /** Returns true if a test should fail: the second run is worse, or nothing could be checked. */
    public boolean fails() {
        return this == WORSE || this == NOT_CHECKED;
    }
}
