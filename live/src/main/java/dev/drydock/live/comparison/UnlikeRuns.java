package dev.drydock.live.comparison;

import dev.drydock.live.outcome.TrialData;
import dev.drydock.record.Checks;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.sim.fault.ActiveFaults;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds differences in how two runs were carried out, which would otherwise be blamed on the model. */
public final class UnlikeRuns {
    private static final long SECOND = 1_000_000_000L;

    private UnlikeRuns() {}

    /** Returns why the live trials of a variant were another experiment than the simulated ones; empty if they were not. */
    static Optional<String> why(VariantRecord simulated, VariantRecord measured, long durationNanos) {
        Set<List<String>> simulatedMisses =
                incomplete(simulated).map(each -> each.violation().misses()).collect(Collectors.toSet());
        Optional<String> missed = incomplete(measured)
                .filter(each -> !isAmong(each.violation().misses(), simulatedMisses))
                .map(Verdict::detail)
                .findFirst();
        if (missed.isPresent()) {
            return missed.map(what -> "The live run failed 'complete' unlike the simulation: " + what + ".");
        }
        if (faultsWithoutVictims(measured) > faultsWithoutVictims(simulated)) {
            return Optional.of(
                    "A fault found no node to hit more often than in any simulated trial, as when a real restart"
                            + " delays the next leader.");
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

    /** Returns the verdicts of the trials that failed {@code complete}. */
    public static Stream<Verdict> incomplete(VariantRecord variant) {
        return variant.trials().stream().flatMap(trial -> Verdict.failed(trial.verdicts(), Checks.COMPLETE).stream());
    }

    /** Returns true if one of the other trials has all of these misses, or may have: older runs do not list theirs. */
    private static boolean isAmong(List<String> misses, Set<List<String>> others) {
        return others.stream().anyMatch(other -> other.isEmpty() || other.containsAll(misses));
    }

    /** Returns the most in any trial. A repeated fault passes {@code complete} if it hits once. */
    private static long faultsWithoutVictims(VariantRecord variant) {
        return variant.trials().stream()
                .mapToLong(trial -> trial.timeline().stream()
                        .filter(event -> event.text().equals(ActiveFaults.NO_VICTIM))
                        .count())
                .max()
                .orElse(0);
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
}
