package dev.drydock.regression.comparison;

import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import java.util.Optional;

/** Measurement of one benchmark, round by round. */
interface Measurement {
    /** Returns true if another round is needed for an answer. */
    boolean isOpen();

    /** Measures one round. */
    void measure(RoundLimit limit);

    /** Returns the durations of the rounds so far. */
    RoundTimes times();

    /** Estimates how many more rounds are needed. */
    int roundsLeft();

    /** Returns true if a few more rounds will probably show that the new build is worse. */
    boolean isSuspect();

    /** Result so far; empty if nothing was measured. */
    Optional<Compared> outcome(ComparisonOrigin origin);

    /** Explains to the user why there is no result. */
    default String whyNotChecked() {
        return times().rounds() == 0 ? "the budget was used up" : "its turns take longer than the budget allows";
    }
}
