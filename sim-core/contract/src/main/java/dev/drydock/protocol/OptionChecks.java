package dev.drydock.protocol;

/** Checks for the records of a protocol's options. Their messages are shown to the user. */
public final class OptionChecks {
    private OptionChecks() {}

    /**
     * Rejects the options unless a condition holds.
     *
     * @throws IllegalArgumentException with the given sentence, unless {@code holds}
     */
    public static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException(sentence);
        }
    }

    /**
     * Rejects an option that is too low.
     *
     * @throws IllegalArgumentException if {@code value} is less than {@code least}
     */
    public static void requireAtLeast(long least, long value, String name) {
        require(value >= least, name + " must be at least " + least + ", not " + value);
    }
}
