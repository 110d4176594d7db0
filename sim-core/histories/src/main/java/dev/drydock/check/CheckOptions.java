package dev.drydock.check;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Options for checking a history.
 *
 * @param initial the value of an object before its first write; empty for none
 * @param maxSteps maximum number of steps of the search, over all keys
 * @param stop checked periodically; the search ends if it returns true
 */
public record CheckOptions(
        Model model, FailedCas failedCas, Optional<String> initial, long maxSteps, BooleanSupplier stop) {
    private static final long STEPS = 20_000_000;

    /**
     * Returns the defaults: failed compare-and-sets are observations, objects have no initial value, 20 million steps.
     */
    public static CheckOptions of(Model model) {
        return new CheckOptions(model, FailedCas.OBSERVED, Optional.empty(), STEPS, () -> false);
    }

    /** Returns these options with another interpretation of failed compare-and-sets. */
    public CheckOptions withFailedCas(FailedCas reading) {
        return new CheckOptions(model, reading, initial, maxSteps, stop);
    }

    /** Returns these options with another initial value. */
    public CheckOptions withInitial(Optional<String> value) {
        return new CheckOptions(model, failedCas, value, maxSteps, stop);
    }

    /** Returns these options with other limits. */
    public CheckOptions withLimits(long steps, BooleanSupplier stopWhen) {
        return new CheckOptions(model, failedCas, initial, steps, stopWhen);
    }
}
