package dev.drydock.verdict;

import dev.drydock.record.Estimate;
import dev.drydock.record.Grounds;
import dev.drydock.record.Grounds.Cause;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Verdict.Status;
import dev.drydock.stats.Summaries;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one rule says about a bound in one service. The mean over the trials decides the status; the confidence interval
 * says whether more trials could change it.
 *
 * @param samples what the rule compares with the limit; empty if no trial has a value
 * @param limit the value of the bound, or the share that the rule allows; for too few requests, how many times as many
 *     are needed
 */
public record Ruling(Bound bound, Cause cause, Status status, Optional<MeasureSummary> samples, double limit) {
    /** At this distance from the limit, in standard errors, a run is likely to be decided. */
    private static final double DECIDING = 3;

    /** A percentile of few requests comes out too low, but hardly by this factor. */
    private static final double FAR = 3;

    private static final List<Status> BY_WEIGHT = List.of(Status.BROKEN, Status.UNDECIDED, Status.HELD);

    /** Puts first the ruling that decides a bound: the surest failure, or else the narrowest success. */
    public static final Comparator<Ruling> DECISIVE_FIRST = Comparator.<Ruling>comparingInt(
                    ruling -> BY_WEIGHT.indexOf(ruling.status))
            .thenComparing(ruling -> ruling.isClose() == (ruling.status == Status.BROKEN))
            .thenComparing(Ruling::cause)
            .thenComparingDouble(ruling -> ruling.samples.isEmpty() ? 0 : -ruling.excess());

    /** Returns this ruling with an interval of another level. */
    public Ruling at(double confidence) {
        return new Ruling(
                bound,
                cause,
                status,
                samples.map(all -> Summaries.summarise(all.measure(), all.samples(), confidence)),
                limit);
    }

    /** Returns true if the rule is about what makes the measure meaningless, and not about its value. */
    public boolean isGuard() {
        return cause == Cause.BACKLOG || cause == Cause.LOST;
    }

    /** Returns true if the whole interval is on one side of the limit, which takes at least two trials. */
    public boolean isSure() {
        if (status == Status.UNDECIDED || cause == Cause.FEW_REQUESTS || mean().samples() < 2) {
            return false;
        }
        MeasureSummary all = samples.orElseThrow();
        boolean ofEquality = isOfValue() && bound.isOfEquality();
        if (all.min() == all.max() && (ofEquality || !isOfValue())) {
            return true;
        }
        // No measure is negative, so one value above 0 proves that the mean is.
        if (limit == 0 && all.max() > 0) {
            return true;
        }
        return ofEquality
                ? limit < mean().low() || limit > mean().high()
                : allows(mean().low()) == allows(mean().high());
    }

    /** Returns true if the trials show that more of them could change the status. */
    public boolean isClose() {
        if (cause == Cause.FEW_REQUESTS) {
            return FAR * mean().value() > bound.value();
        }
        return status != Status.UNDECIDED
                && mean().samples() > 1
                && !(isOfValue() && bound.isOfEquality())
                && !isSure();
    }

    /** Returns how far the mean is on the wrong side of the limit, relative to it; negative on the right side. */
    public double excess() {
        return (!isOfValue() || bound.isUpper() ? 1 : -1) * (mean().value() - limit) / size();
    }

    /** Returns half the width of the interval of {@link #excess}. */
    public double noise() {
        return (mean().high() - mean().low()) / 2 / size();
    }

    /** Returns what the record keeps of it. */
    public Grounds grounds() {
        return new Grounds(
                bound.measure().name(),
                cause,
                samples.map(MeasureSummary::mean).orElse(null),
                isClose() ? trialsToDecide() : 0,
                bound.stated());
    }

    /** Rounds up to 10, 20, 50, 100 and so on, because the spread of a few trials is only roughly known. */
    private int trialsToDecide() {
        MeasureSummary all = samples.orElseThrow();
        int trials = all.samples().size();
        double needed = 2.0 * trials;
        if (cause == Cause.FEW_REQUESTS) {
            needed = Math.max(needed, trials * limit);
        } else {
            double distance = Summaries.standardErrors(all, limit, 0).orElse(DECIDING);
            needed = Math.max(needed, trials * DECIDING * DECIDING / (distance * distance));
        }
        int round = 10;
        for (int step = 0; round < needed && round < Grounds.MAX_TRIALS; step++) {
            round = step % 3 == 1 ? round / 2 * 5 : round * 2;
        }
        return round;
    }

    private boolean isOfValue() {
        return cause == Cause.VALUE || cause == Cause.UNANSWERED || cause == Cause.NOT_OVER;
    }

    private boolean allows(double value) {
        return isOfValue() ? bound.isMetBy(value) : value <= limit;
    }

    private double size() {
        return limit == 0 ? 1 : limit;
    }

    private Estimate mean() {
        return samples.orElseThrow().mean();
    }
}
