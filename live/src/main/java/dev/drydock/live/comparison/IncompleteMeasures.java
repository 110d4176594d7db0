package dev.drydock.live.comparison;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects measures for which some trials have no value or only a lower bound, because a period had not ended with the
 * trial. They never count as inside their tolerance, since they describe the other trials only.
 */
final class IncompleteMeasures {
    private IncompleteMeasures() {}

    /** Returns true if every trial of a variant has a value, and none is a lower bound. */
    static boolean isComplete(VariantRecord variant, MeasureSummary summary) {
        return summary.samples().size() == variant.trialsDone() && !summary.hasLowerBounds();
    }

    /**
     * Returns true if a live run was stopped during a variant's load, or before all its requests had ended. Only a first trial
     * is kept in that state.
     */
    static boolean wasCutShort(RunRecord live, VariantRecord variant) {
        boolean open = variant.trialsDone() == 1
                && variant.summary().stream()
                        .anyMatch(each -> each.measure().plainName().equals(Measures.UNFINISHED)
                                && each.mean().value() > 0);
        return live.interrupted()
                && (open
                        || variant.trials().stream()
                                .anyMatch(trial -> trial.simulatedNanos() < live.durationOf(variant)));
    }

    /**
     * Returns a sentence for each incomplete measure with a tolerance.
     *
     * @param label of the variant; empty if the run has only one
     */
    static List<String> notes(String label, VariantRecord simulated, VariantRecord measured, Tolerances tolerances) {
        List<String> notes = new ArrayList<>();
        for (MeasureSummary theirs : simulated.summary()) {
            String name = theirs.measure().name();
            Optional<MeasureSummary> ours = measured.summary().stream()
                    .filter(each -> each.measure().name().equals(name))
                    .findFirst();
            if (tolerances.of(theirs.measure()).isPresent()
                    && ours.isPresent()
                    && !(isComplete(simulated, theirs) && isComplete(measured, ours.get()))) {
                notes.add((label.isEmpty() ? "" : label + ": ") + name + " " + state(simulated, theirs)
                        + " simulated trials and " + state(measured, ours.get()) + " live trials.");
            }
        }
        return notes;
    }

    private static String state(VariantRecord variant, MeasureSummary summary) {
        int values = summary.samples().size();
        int trials = variant.trialsDone();
        return summary.hasLowerBounds()
                ? "had not ended in " + summary.censored().size() + " of " + trials
                : "has a value in " + values + " of " + trials;
    }
}
