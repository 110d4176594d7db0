package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether faults did the clients no harm, by comparing their time with the measured time before them. */
public final class Harmless {
    /** The mean latency may rise by this factor while faults last. */
    private static final double MEAN_RISE = 1.15;

    /** The longest of all waits is ordinary up to this multiple of the longest before the faults. */
    private static final double MAX_RISE = 2;

    /** Fewer successes before or during the faults say nothing about the mean. */
    private static final int FEWEST = 50;

    private final VariantRecord variant;
    private final List<SeriesPoint> before = new ArrayList<>();
    private final List<SeriesPoint> during = new ArrayList<>();

    private Harmless(RunRecord run, VariantRecord variant) {
        this.variant = variant;
        variant.trials().forEach(trial -> add(trial, run.warmupNanos()));
    }

    /** Returns true if no variant lost a leader or an operation, and the longest outage is an ordinary wait. */
    public static boolean isCalm(RunRecord run) {
        return run.variants().stream().allMatch(variant -> new Harmless(run, variant).hasNoOutage());
    }

    /** Returns a finding about all requests, or else about the outage if that is asked for. */
    static Optional<Finding> finding(Question question) {
        RunRecord run = question.run();
        if (question.asks(Finding.Kind.FAILURE)
                || question.asks(Finding.Kind.LIVE)
                || !run.variants().stream().allMatch(Harmless::hasFaults)) {
            return Optional.empty();
        }
        boolean unnoticed =
                run.variants().size() == 1 && new Harmless(run, run.variants().getFirst()).isUnnoticed();
        return Optional.of(Finding.of(Finding.Kind.HARMLESS_FAULTS, unnoticed ? "" : Measures.OUTAGE, run.variants()))
                .filter(found -> unnoticed
                        || (question.measures().stream()
                                        .anyMatch(each -> List.of(Measures.OUTAGE, Measures.OUTAGE_REQUESTS)
                                                .contains(each.name()))
                                && isCalm(run)));
    }

    static boolean hasFaults(RunRecord run) {
        return run.variants().stream().anyMatch(Harmless::hasFaults);
    }

    private static boolean hasFaults(VariantRecord variant) {
        return variant.trials().stream().anyMatch(trial -> !trial.faults().isEmpty());
    }

    private void add(TrialRecord trial, long warmup) {
        List<FaultBand> faults = Recovery.faults(trial);
        List<SeriesPoint> series = trial.series();
        for (int i = 0; i + 1 < series.size() && !trial.faults().isEmpty(); i++) {
            long from = series.get(i).fromNanos();
            long until = series.get(i + 1).fromNanos();
            if (from >= warmup && trial.faults().stream().allMatch(fault -> until <= fault.fromNanos())) {
                before.add(series.get(i));
            } else if (faults.stream().anyMatch(fault -> fault.fromNanos() < until && from < fault.untilNanos())) {
                during.add(series.get(i));
            }
        }
    }

    private boolean hasNoOutage() {
        return Variants.summary(variant, Measures.LEADERLESS_MEAN).isEmpty()
                && Variants.summary(variant, Measures.OPERATIONS_OK).isPresent()
                && LeftOut.lost(variant).isEmpty()
                && (!hasFaults(variant)
                        || Variants.summary(variant, Measures.OUTAGE_REQUESTS)
                                .or(() -> Variants.summary(variant, Measures.OUTAGE))
                                .filter(outage -> isOrdinary(outage.max()))
                                .isPresent());
    }

    private boolean isUnnoticed() {
        return !mayHaveHarm()
                && Math.min(successes(before), successes(during)) >= FEWEST
                && mean(during) <= MEAN_RISE * mean(before)
                && !variant.latencies().isEmpty()
                && variant.latencies().values().stream().allMatch(times -> isOrdinary((double) times.getMaxValue()));
    }

    private boolean isOrdinary(double nanos) {
        return before.stream().anyMatch(point -> nanos <= MAX_RISE * point.maxNanos());
    }

    private boolean mayHaveHarm() {
        return LeftOut.lost(variant).isPresent()
                || Overload.isAnywhere(variant)
                // Clients need not notice that replicas are missing.
                || variant.trials().stream().anyMatch(trial -> !trial.replicas().isEmpty())
                // A node that answers at once may answer with old values.
                || variant.verdicts().stream()
                        .anyMatch(verdict -> List.of(Checks.CONVERGED, Checks.LOGGED, Checks.CONSISTENT)
                                .contains(verdict.name()))
                || !Variants.failedChecks(variant).isEmpty()
                || variant.causes().stream()
                        .anyMatch(cause ->
                                cause.fate().isLoss() || cause.measure().endsWith(QueueMeasures.DUPLICATES));
    }

    private static long successes(List<SeriesPoint> points) {
        return points.stream().mapToLong(SeriesPoint::ok).sum();
    }

    private static double mean(List<SeriesPoint> points) {
        return points.stream().map(point -> point.meanNanos() * point.ok()).reduce(0.0, Double::sum)
                / successes(points);
    }
}
