package dev.drydock.check.schedule;

import java.util.Locale;

/**
 * What a {@link Reducer} has left of a schedule.
 *
 * @param minimal true if no single event can be left out; false if the budget ran out before that was shown
 * @param nearOtherLaws true if leaving out some event breaks another law first
 * @param timed true if some events only give clocks the readings of a recorded run. They are never left out, because any
 *     lease breaks if clocks stand still
 * @param work number of steps that were tried
 */
public record Reduction(Failure failure, boolean minimal, boolean nearOtherLaws, boolean timed, long work) {

    /** Says how short the failure is known to be. */
    public String claim() {
        if (!minimal) {
            return String.format(
                    Locale.ROOT,
                    "The counterexample is shortened but not minimal: reducing stopped after trying %,d steps.",
                    work);
        }
        if (failure.law().equals(FairEnding.LAW) && failure.steps() == 0) {
            return "It needs no fault: ask a new group for a write, and then for a read.";
        }
        return (timed
                        ? "Apart from the clock changes, every step is needed: leave one out"
                        : "Every step is needed: leave one out")
                + (nearOtherLaws
                        ? ", and the script passes or breaks another invariant first."
                        : ", and the script passes.")
                + (timed ? " Clock drift beyond the protocol's bound can break even a correct lease." : "");
    }
}
