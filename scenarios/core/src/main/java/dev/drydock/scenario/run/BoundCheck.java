package dev.drydock.scenario.run;

import dev.drydock.record.Estimate;
import dev.drydock.record.Evidence;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Expect.Comparison;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.PooledPercentile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * Checks a bound on a measure, which holds if the mean over the trials satisfies it. If the confidence interval of the
 * mean contains the bound, the detail says so, because more trials might change the result. The whole interval need not
 * satisfy the bound, as a single trial never could.
 *
 * <p>A bound is not checked if some trials have no value. If some samples are lower bounds, because a time had not ended
 * with its trial, the mean is a lower bound too: a result that a larger mean could change is undecided.
 *
 * <p>Requests that were never answered count against an upper bound on a latency with their age, and against one on
 * errors once they are overdue.
 *
 * <p>If a percentile of all trials together is on the other side of the bound than the mean, the detail says so.
 *
 * @param expects all expectations of the variant
 * @param summaries of measures by name
 * @param withUnanswered the same, with the requests that were never answered
 * @param latencies of all trials together, by kind
 */
record BoundCheck(
        List<Expect> expects,
        Function<String, Optional<MeasureSummary>> summaries,
        Function<String, Optional<MeasureSummary>> withUnanswered,
        Map<String, Histogram> latencies,
        int trials) {
    /** If a latency leaves out more than this share of the requests, it says too little about the service. */
    private static final double MOST_LEFT_OUT = 0.5;

    Verdict judge(Expect.Bound bound) {
        Optional<MeasureSummary> measured = summaries.apply(bound.measure().name());
        Verdict verdict = measured.map(found -> judge(bound, found))
                .orElseGet(() -> Verdict.notChecked(
                        bound.text(),
                        trials == 1 ? "the trial had no value" : "none of " + trials + " trials had a value"));
        Optional<LeftOut> leftOut = LeftOut.of(bound.measure(), summaries);
        if (verdict.status() == Status.BROKEN || !isUpper(bound)) {
            return named(verdict, leftOut);
        }
        return unanswered(bound, measured)
                .or(() -> verdict.status() == Status.HELD ? unproven(bound, measured.orElseThrow()) : Optional.empty())
                .orElseGet(() -> named(verdict, leftOut));
    }

    private static boolean isUpper(Expect.Bound bound) {
        return List.of(Comparison.LESS, Comparison.AT_MOST, Comparison.EQUAL).contains(bound.comparison());
    }

    private static boolean exceeds(double value, Expect.Bound bound) {
        return value >= bound.bound() && !bound.comparison().holds(value, bound.bound());
    }

    private static Verdict named(Verdict verdict, Optional<LeftOut> leftOut) {
        return leftOut.map(share -> verdict.reworded(detail -> detail + "; " + LeftOutWords.clause(share)))
                .orElse(verdict);
    }

    /** Returns the verdict if requests that were never answered break the bound. */
    private Optional<Verdict> unanswered(Expect.Bound bound, Optional<MeasureSummary> measured) {
        return withUnanswered
                .apply(bound.measure().name())
                .filter(all -> measured.filter(found -> found.samples().equals(all.samples()))
                        .isEmpty())
                .filter(all -> exceeds(all.mean().value(), bound))
                .map(all -> Verdict.broken(
                        bound.text(),
                        (bound.measure().is(Traits.Kind.LATENCY) ? "more than " : "")
                                + Quantities.format(
                                        all.mean().value(), bound.measure().unit())
                                + ", counting the requests that were never answered"));
    }

    /** Returns the verdict if the bound holds only for want of what the measure leaves out. */
    private Optional<Verdict> unproven(Expect.Bound bound, MeasureSummary measured) {
        Measure measure = bound.measure();
        return LeftOut.all(measure, summaries)
                .filter(out -> measure.is(Traits.Kind.LATENCY)
                        ? out.share() > MOST_LEFT_OUT && !isLossBounded(expects, measure)
                        : exceeds(measured.mean().value() + out.share(), bound))
                .map(out -> Verdict.notChecked(
                        bound.text(), seen(measured.mean(), measure.unit()) + ", but " + LeftOutWords.clause(out)));
    }

    /** Returns true if the scenario says how many requests it accepts to lose. */
    static boolean isLossBounded(List<Expect> expects, Measure latency) {
        return expects.stream()
                .anyMatch(expect -> expect instanceof Expect.Bound other
                        && other.measure().owner().equals(latency.owner())
                        && PlaceMeasures.placeOf(other.measure().name()).equals(PlaceMeasures.placeOf(latency.name()))
                        && (other.measure().is(Traits.Kind.LOSS)
                                || other.measure().plainName().equals(Measures.ERRORS)));
    }

    private Verdict judge(Expect.Bound bound, MeasureSummary found) {
        int values = found.samples().size();
        if (values < trials) {
            return Verdict.notChecked(
                    bound.text(),
                    values + " of " + trials + " trials had a value; "
                            + seen(found.mean(), bound.measure().unit()));
        }
        return found.hasLowerBounds() ? atLeast(bound, found) : plain(bound, found);
    }

    private Verdict decided(Expect.Bound bound, double value, String detail) {
        return bound.comparison().holds(value, bound.bound())
                ? Verdict.held(bound.text(), new Evidence(trials, "trial"), detail)
                : Verdict.broken(bound.text(), detail);
    }

    private Verdict plain(Expect.Bound bound, MeasureSummary found) {
        Estimate mean = found.mean();
        Comparison comparison = bound.comparison();
        boolean straddles = mean.samples() > 1
                && comparison != Comparison.EQUAL
                && comparison != Comparison.OTHER
                && comparison.holds(mean.low(), bound.bound()) != comparison.holds(mean.high(), bound.bound());
        boolean held = comparison.holds(mean.value(), bound.bound());
        String doubt = PooledPercentile.of(found, latencies)
                .filter(pooled -> comparison.holds(pooled.nanos(), bound.bound()) != held)
                .map(pooled ->
                        ", but " + Means.pooled(pooled) + ", which would " + (held ? "break" : "meet") + " the bound")
                .orElse(straddles ? "; the interval reaches across the bound, run more trials to be sure" : "");
        return decided(bound, mean.value(), seen(mean, bound.measure().unit()) + doubt);
    }

    private Verdict atLeast(Expect.Bound bound, MeasureSummary found) {
        double least = found.mean().value();
        boolean settled =
                least > bound.bound() || (least == bound.bound() && bound.comparison() == Comparison.AT_LEAST);
        String open = trials == 1
                ? "it was not over when the trial ended"
                : "in " + found.censored().size() + " of " + trials + " trials it was not over at the end";
        String detail = (trials == 1 ? "at least " : "mean above ")
                + Quantities.value(found.mean(), bound.measure().unit()) + ": " + open;
        return settled ? decided(bound, least, detail) : Verdict.notChecked(bound.text(), detail);
    }

    private static String seen(Estimate mean, Unit unit) {
        return mean.samples() < 2
                ? Quantities.value(mean, unit) + " in one trial"
                : "mean " + Quantities.value(mean, unit) + " (" + Quantities.interval(mean, unit) + ")";
    }
}
