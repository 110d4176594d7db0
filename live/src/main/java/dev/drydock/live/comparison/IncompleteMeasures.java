package dev.drydock.live.comparison;

import dev.drydock.live.outcome.TrialData;
import dev.drydock.record.Checks;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects measures for which some trials have no value or only a lower bound, because a period had not ended with the
 * trial. They never count as inside their tolerance, since they describe the other trials only.
 */
final class IncompleteMeasures {
    private static final long SECOND = 1_000_000_000L;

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

    /** Returns why the live trials of a variant were another experiment than the simulated ones; empty if they were not. */
    static Optional<String> whyUnlike(VariantRecord simulated, VariantRecord measured, long durationNanos) {
        List<String> alike = misses(simulated).toList();
        Optional<String> missed =
                misses(measured).filter(each -> !alike.contains(each)).findFirst();
        if (missed.isPresent()) {
            return missed.map(what -> "The live run failed 'complete' unlike the simulation: " + what + ".");
        }
        long patience = TrialData.Served.PATIENCE_NANOS;
        VariantRecord hasty = durationNanos < patience ? simulated : measured;
        VariantRecord patient = durationNanos < patience ? measured : simulated;
        // A success after the shorter wait has taken at least as long. Errors have no time, so any of them can be late.
        boolean endedLate = exceeds(patient, Measures.SOJOURN + ".max", (double) Math.min(durationNanos, patience))
                || (total(patient, Measures.ERRORS) > total(hasty, Measures.ERRORS)
                        && total(patient, Measures.UNFINISHED) < total(hasty, Measures.UNFINISHED));
        return durationNanos != patience && exceeds(hasty, Measures.UNFINISHED, 0) && endedLate
                ? Optional.of("Requests were still open long after the load, and only one run waited for them. A live"
                        + " trial waits " + patience / SECOND
                        + " s and a simulated one its duration, so set duration to "
                        + patience / SECOND + "s.")
                : Optional.empty();
    }

    /** Returns what each trial that failed {@code complete} has missed. */
    private static Stream<String> misses(VariantRecord variant) {
        return variant.trials().stream()
                .flatMap(trial -> Verdict.failed(trial.verdicts(), Checks.COMPLETE).stream())
                .map(Verdict::detail);
    }

    /** Returns the sum of the means of a measure over all services. */
    private static double total(VariantRecord variant, String measure) {
        return variant.summary().stream()
                .filter(each -> each.measure().plainName().equals(measure))
                .mapToDouble(each -> each.mean().value())
                .sum();
    }

    private static boolean exceeds(VariantRecord variant, String measure, double bound) {
        return variant.summary().stream()
                .filter(each -> each.measure().plainName().equals(measure))
                .flatMap(each -> each.samples().stream())
                .anyMatch(value -> value > bound);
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
