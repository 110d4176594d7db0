package dev.drydock.scenario.cure;

import dev.drydock.record.Grounds;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.SlicedRunner;
import dev.drydock.verdict.Ruling;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * What the judge says about the first trials of a changed scenario.
 *
 * @param record without trials, histograms and causes
 * @param rulings on all bounds
 */
record Rerun(VariantRecord record, List<Ruling> rulings, boolean passes) {
    /** The distance of a bound without a value: nothing says that it came closer. */
    private static final double UNKNOWN = 1e9;

    /** The least distance of anything that fails. */
    private static final double SLIGHT = 0.01;

    /** Standard errors by which a mean must be inside its bound, for another run to pass too. */
    private static final double SAFE = 2;

    static Rerun of(SlicedRunner runner, Failure failure) {
        VariantRecord all = runner.records().getFirst();
        return new Rerun(
                new VariantRecord(
                        all.settings(),
                        all.traceHash(),
                        all.trialsDone(),
                        all.summary(),
                        all.verdicts(),
                        all.expectations(),
                        List.of(),
                        new TreeMap<>()),
                runner.variants().getFirst().expectations().stream()
                        .filter(Expect.Bound.class::isInstance)
                        .flatMap(bound -> PointRuns.rulings(runner, (Expect.Bound) bound).stream())
                        .toList(),
                failure.isCuredIn(all));
    }

    /** Returns how far it is from passing: the excesses over the bounds, each relative to its bound, and 1 for each check. */
    double distance() {
        return passes()
                ? 0
                : SLIGHT
                        + (double) Failure.failedChecks(record).count()
                        + rulings.stream()
                                .filter(each -> each.status() != Status.HELD)
                                .mapToDouble(Rerun::distance)
                                .sum();
    }

    private static double distance(Ruling ruling) {
        return switch (ruling.cause()) {
            case NO_VALUE -> UNKNOWN;
            // The value and the losses have rulings of their own.
            case LATE, UNFINISHED, FEW_REQUESTS -> SLIGHT;
            case VALUE, UNANSWERED, NOT_OVER, LOST, BACKLOG -> Math.abs(ruling.excess());
        };
    }

    /** Returns the share of another's distance that this one has covered; negative if it is further away. */
    double gainOver(Rerun other) {
        return (other.distance() - distance()) / Math.max(SLIGHT, other.distance());
    }

    /** Returns the share of the tightest bound that is left, if it passes. */
    double margin() {
        return ofValues()
                .filter(each -> each.limit() != 0 && !each.bound().isOfEquality())
                .mapToDouble(each -> -each.excess())
                .min()
                .orElse(1);
    }

    /** Returns true if it passes, and a run of this many trials with another seed is likely to. */
    boolean isSafeFor(int trials) {
        double error = Math.sqrt(1.0 / trials + 1.0 / record.trialsDone());
        return passes()
                && rulings.stream()
                        .filter(each -> each.cause() != Grounds.Cause.FEW_REQUESTS)
                        .allMatch(each -> {
                            MeasureSummary all = each.samples().orElseThrow();
                            return Math.abs(all.mean().value() - each.limit()) >= SAFE * error * deviation(all);
                        });
    }

    /** Returns the rulings on the bounded measures themselves. */
    Stream<Ruling> ofValues() {
        return rulings.stream().filter(each -> each.cause() == Grounds.Cause.VALUE);
    }

    /** Returns the standard deviation of the trials; 0 for a single one. */
    static double deviation(MeasureSummary summary) {
        return summary.min() == summary.max() ? 0 : Math.sqrt(StatUtils.variance(samples(summary)));
    }

    static double[] samples(MeasureSummary summary) {
        return summary.samples().stream().mapToDouble(Double::doubleValue).toArray();
    }
}
