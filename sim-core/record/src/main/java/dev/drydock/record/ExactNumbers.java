package dev.drydock.record;

import java.util.Optional;

/** Representation of numbers for readers that store every number as a double, as JavaScript does. */
public final class ExactNumbers {
    private static final long LARGEST = 1L << 53;

    private ExactNumbers() {}

    /** Returns the number as text if a double would round it; empty if a double is exact. */
    public static Optional<String> text(long number) {
        return number >= -LARGEST && number <= LARGEST ? Optional.empty() : Optional.of(Long.toString(number));
    }
}
