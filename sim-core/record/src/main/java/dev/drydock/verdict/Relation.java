package dev.drydock.verdict;

/** How one variant compares with another. */
public enum Relation {
    BETTER,
    WORSE,
    /** The values are identical, or their difference is within the {@link Margin} and not both significant and noticeable. */
    EQUAL,
    /** The trials are too few to show a difference or to rule one out. */
    TOO_FEW_TRIALS,
    /** A value that matters is only a lower bound, because its trials ended too early. */
    TOO_SHORT_TRIALS,
    /** One of them has a {@link Drawback}. */
    NOT_COMPARED;

    public boolean isUndecided() {
        return this == TOO_FEW_TRIALS || this == TOO_SHORT_TRIALS;
    }
}
