package dev.drydock.verdict;

import dev.drydock.record.Grounds.Cause;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Traits;
import dev.drydock.record.Verdict.Status;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a bound holds, for expectations and for searches alike. It holds if all of these do, in every service
 * that it {@linkplain Bound#covered covers}:
 *
 * <ol>
 *   <li>The mean over the trials satisfies it. Requests that were never answered count against an upper bound on a
 *       latency with their age, and against one on errors once they are overdue.
 *   <li>The service has a steady state. Otherwise the result would depend on the length of the trial.
 *   <li>A latency does not leave out too many requests: no more than may lie beyond its percentile, and no more than half
 *       for a mean.
 *   <li>A percentile holds for the requests of all trials together, with the lost ones ({@link LateShare}).
 * </ol>
 *
 * <p>A scenario can replace the second rule by a bound on {@code overloaded}, and the third by one on the losses.
 *
 * @param bounds all of the variant
 */
public record BoundJudge(List<Bound> bounds, Observed observed) {
    /** A mean that leaves out more than this share of the requests says too little about the service. */
    private static final double MAX_LEFT_OUT = 0.5;

    /** With fewer requests than this expected beyond a percentile, 1 of 20 samples has none at all. */
    private static final double FEW_BEYOND = 3;

    /** A mean of exactly 1 % must not exceed 1 % by the rounding of its sum. */
    private static final double SUM_ERROR = 1e-12;

    /** Returns what each rule says about a bound, in each service; the ruling that decides comes first. */
    public List<Ruling> rulings(Bound bound) {
        List<Bound> covered = observed.covered(bound).stream()
                .filter(each -> summary(each).isPresent()
                        || LeftOut.all(each.measure(), observed::summary).isPresent())
                .toList();
        return (covered.isEmpty() ? List.of(bound) : covered)
                .stream()
                        .flatMap(each -> ofService(each, each.equals(bound)))
                        .sorted(Ruling.DECISIVE_FIRST)
                        .toList();
    }

    private Stream<Ruling> ofService(Bound bound, boolean written) {
        Optional<Ruling> losses = losses(bound);
        return Stream.of(
                        Optional.of(value(bound, written)),
                        steadyState(bound),
                        losses,
                        late(bound, losses),
                        fewRequests(bound))
                .flatMap(Optional::stream);
    }

    /** Returns true if lost requests count against a bound: they have no bound of their own, or exceed it. */
    public boolean countsLosses(Bound bound) {
        Measure measure = bound.measure();
        List<Bound> allowing = Allowances.ofLosses(bounds, measure);
        return bound.isUpper()
                && measure.is(Traits.Kind.LATENCY)
                && (allowing.isEmpty() || allowing.stream().anyMatch(loss -> isExceeded(loss, measure)));
    }

    private boolean isExceeded(Bound loss, Measure latency) {
        return observed.summary(latency.sibling(loss.measure().plainName()))
                .filter(share -> exceeds(share.mean().value(), loss))
                .isPresent();
    }

    private Optional<MeasureSummary> summary(Bound bound) {
        return observed.summary(bound.measure().name());
    }

    /** @param written false for a further service, which may be called so rarely that some trials have no value */
    private Ruling value(Bound bound, boolean written) {
        Optional<MeasureSummary> measured = summary(bound);
        Ruling ruling = measured.filter(found -> !written || found.samples().size() == observed.trials())
                .map(found -> ofMean(bound, found))
                .orElseGet(() -> new Ruling(bound, Cause.NO_VALUE, Status.UNDECIDED, measured, bound.value()));
        if (ruling.status() == Status.BROKEN || !bound.isUpper()) {
            return ruling;
        }
        return observed.withUnanswered(bound.measure().name())
                .filter(all -> measured.filter(found -> found.samples().equals(all.samples()))
                        .isEmpty())
                .filter(all -> exceeds(all.mean().value(), bound))
                .map(all -> new Ruling(bound, Cause.UNANSWERED, Status.BROKEN, Optional.of(all), bound.value()))
                .or(() -> ruling.status() == Status.HELD ? unfinished(ruling) : Optional.empty())
                .orElse(ruling);
    }

    /** If some times had not ended, the mean is a lower bound: a result that a larger mean could change is undecided. */
    private Ruling ofMean(Bound bound, MeasureSummary found) {
        double mean = found.mean().value();
        boolean settled = !found.hasLowerBounds()
                || mean > bound.value()
                || (mean == bound.value() && bound.comparison() == Bound.Comparison.AT_LEAST);
        return new Ruling(
                bound,
                found.hasLowerBounds() ? Cause.NOT_OVER : Cause.VALUE,
                settled && !isLostInRounding(bound, found) ? status(bound.isMetBy(mean)) : Status.UNDECIDED,
                Optional.of(found),
                bound.value());
    }

    /** Returns true if the rounding of histograms would decide, and not the chance of the trials, which has its own warning. */
    private boolean isLostInRounding(Bound bound, MeasureSummary found) {
        double above = found.mean().value() - bound.value();
        double rounding = PooledPercentile.rounding(found);
        // If the pooled percentile is clearly above the bound, the share of late requests breaks it.
        return (above > 0
                        && above <= rounding
                        && found.mean().value() - found.mean().low() <= rounding)
                || (bound.isUpper()
                        && bound.isMetBy(found.mean().value())
                        && PooledPercentile.of(found, observed.latencies())
                                .filter(pooled -> exceeds(pooled.nanos(), bound)
                                        && PooledPercentile.unrounded((long) pooled.nanos()) <= bound.value())
                                .isPresent());
    }

    /** Returns a ruling if a bound on errors holds only because some requests had not ended yet. */
    private Optional<Ruling> unfinished(Ruling held) {
        Bound bound = held.bound();
        double mean = held.samples().orElseThrow().mean().value();
        return LeftOut.all(bound.measure(), observed::summary)
                .filter(out -> !bound.measure().is(Traits.Kind.LATENCY) && exceeds(mean + out.share(), bound))
                .map(out -> new Ruling(bound, Cause.UNFINISHED, Status.UNDECIDED, held.samples(), bound.value()));
    }

    /**
     * A longer trial would break a demand on what grows with the backlog. Whether it would break another demand, such as
     * one on the goodput, is unknown.
     */
    private Optional<Ruling> steadyState(Bound bound) {
        Measure measure = bound.measure();
        if (!bound.isDemand() || Overload.isMeasure(measure) || Allowances.ofOverload(bounds)) {
            return Optional.empty();
        }
        Status without = Overload.raises(measure) ? Status.BROKEN : Status.UNDECIDED;
        return Overload.share(measure, observed::summary)
                .filter(share -> share.max() > 0)
                .map(share -> new Ruling(
                        bound,
                        Cause.BACKLOG,
                        Overload.isMost(share) ? without : Status.HELD,
                        Optional.of(share),
                        Overload.MOST));
    }

    private Optional<Ruling> losses(Bound bound) {
        Measure measure = bound.measure();
        if (!countsLosses(bound)) {
            return Optional.empty();
        }
        double allowed = LateShare.isOfTail(measure) ? LateShare.allowed(measure) : MAX_LEFT_OUT;
        // The mean of the trials' losses must not overrule the pooled share, which includes them.
        boolean holdsPooled = Allowances.ofLosses(bounds, measure).isEmpty()
                && observed.late(bound)
                        .filter(share -> share.mean().value() <= allowed)
                        .isPresent();
        return LeftOut.all(measure, observed::summary)
                .map(out -> atMost(bound, Cause.LOST, out.summary(), allowed))
                .filter(ruling -> ruling.status() == Status.HELD || !holdsPooled);
    }

    private Optional<Ruling> late(Bound bound, Optional<Ruling> losses) {
        return observed.late(bound)
                .filter(share -> share.max() > 0)
                .filter(share -> losses.filter(lost -> lost.status() == Status.BROKEN && lost.isSure())
                        .isEmpty())
                .map(share -> atMost(bound, Cause.LATE, share, LateShare.allowed(bound.measure())));
    }

    private Optional<Ruling> fewRequests(Bound bound) {
        return summary(bound)
                .filter(found -> bound.isUpper())
                .flatMap(found -> PooledPercentile.of(found, observed.latencies()))
                .filter(pooled -> pooled.varies() && pooled.beyond() < FEW_BEYOND)
                .map(pooled -> new Ruling(
                        bound,
                        Cause.FEW_REQUESTS,
                        Status.HELD,
                        Optional.of(pooled.summary()),
                        FEW_BEYOND / pooled.beyond()));
    }

    private static Ruling atMost(Bound bound, Cause cause, MeasureSummary share, double allowed) {
        return new Ruling(
                bound, cause, status(share.mean().value() <= allowed * (1 + SUM_ERROR)), Optional.of(share), allowed);
    }

    private static boolean exceeds(double value, Bound bound) {
        return value >= bound.value() && !bound.isMetBy(value);
    }

    private static Status status(boolean holds) {
        return holds ? Status.HELD : Status.BROKEN;
    }
}
