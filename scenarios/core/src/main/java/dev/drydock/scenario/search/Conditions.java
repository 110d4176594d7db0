package dev.drydock.scenario.search;

import dev.drydock.record.Estimate;
import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.LeftOut;
import dev.drydock.report.wording.Overload;
import dev.drydock.report.wording.Variants;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Expect.Comparison;
import dev.drydock.stats.Summaries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether a point meets all conditions. The expectations of its record say on which side the means are, and what
 * could not be checked; a side counts only if the whole confidence interval is on it.
 *
 * <p>An upper bound on a latency is also broken if most trials have no steady state, or if most requests are lost and no
 * condition says how many may be.
 *
 * @param all without {@code with}
 * @param risk probability that one look puts a point on the wrong side
 */
record Conditions(List<Expect> all, double risk) {
    private static final double MOST = 0.5;
    private static final List<Side> BY_WEIGHT = List.of(Side.MEETS, Side.NOT_CHECKED, Side.UNDECIDED, Side.BREAKS);

    /**
     * @param point whose expectations are these conditions
     * @param withUnanswered summaries of the bounded measures by name, with the requests that were never answered
     */
    Look judge(VariantRecord point, Function<String, Optional<MeasureSummary>> withUnanswered) {
        List<Look> looks = new ArrayList<>();
        for (Expect condition : all) {
            Expectation judged = point.expectations().stream()
                    .filter(each -> each.text().equals(condition.text()))
                    .findFirst()
                    .orElseThrow();
            if (judged.status() == Status.UNDECIDED) {
                looks.add(Look.of(Side.NOT_CHECKED, (all.size() > 1 ? judged.text() + ": " : "") + judged.detail()));
            } else if (condition instanceof Expect.Bound bound) {
                String name = bound.measure().name();
                looks.add(look(bound, judged, Variants.summary(point, name), withUnanswered.apply(name)));
            } else {
                looks.add(
                        judged.status() == Status.HELD ? Look.of(Side.MEETS, "") : Look.of(Side.BREAKS, judged.text()));
            }
            if (condition instanceof Expect.Bound bound
                    && isUpper(bound)
                    && bound.measure().is(Traits.Kind.LATENCY)) {
                looks.addAll(guards(bound.measure(), judged, point));
            }
        }
        return looks.stream()
                .max(Comparator.<Look>comparingInt(look -> BY_WEIGHT.indexOf(look.side()))
                        .thenComparing(look -> Double.isFinite(look.excess()))
                        .thenComparingDouble(Look::excess))
                .orElseThrow();
    }

    private static boolean isUpper(Expect.Bound bound) {
        return List.of(Comparison.LESS, Comparison.AT_MOST, Comparison.EQUAL).contains(bound.comparison());
    }

    private Look look(
            Expect.Bound bound,
            Expectation judged,
            Optional<MeasureSummary> measured,
            Optional<MeasureSummary> counted) {
        MeasureSummary summary = (isUpper(bound) ? counted : measured).orElseThrow();
        Estimate mean = strict(summary);
        Comparison comparison = bound.comparison();
        double limit = bound.bound();
        boolean held = judged.status() == Status.HELD;
        boolean ofEquality = comparison == Comparison.EQUAL || comparison == Comparison.OTHER;
        boolean sure = mean.samples() > 1
                && (ofEquality
                        ? summary.min() == summary.max() || limit < mean.low() || limit > mean.high()
                        : comparison.holds(mean.low(), limit) == held && comparison.holds(mean.high(), limit) == held);
        Side side = !sure ? Side.UNDECIDED : held ? Side.MEETS : Side.BREAKS;
        String reason = side == Side.MEETS || all.size() == 1 ? "" : bound.text();
        if (!held
                && measured.filter(found -> !comparison.holds(found.mean().value(), limit))
                        .isEmpty()) {
            reason = (reason.isEmpty() ? "" : reason + ", ") + "counting unanswered requests";
        }
        if (ofEquality) {
            return Look.of(side, reason);
        }
        double size = limit == 0 ? 1 : limit;
        return new Look(
                side,
                reason,
                (isUpper(bound) ? 1 : -1) * (mean.value() - limit) / size,
                (mean.high() - mean.low()) / 2 / size);
    }

    /** Looks at what makes a latency meaningless. */
    private List<Look> guards(Measure latency, Expectation judged, VariantRecord point) {
        List<Look> looks = new ArrayList<>();
        Overload.share(latency, point).ifPresent(share -> looks.add(atMostHalf(share, "no steady state")));
        if (judged.status() == Status.UNDECIDED) {
            LeftOut.all(latency, name -> Variants.summary(point, name))
                    .ifPresent(out -> looks.add(atMostHalf(out.summary(), out.clause())));
        }
        return looks;
    }

    private Look atMostHalf(MeasureSummary share, String reason) {
        Estimate mean = strict(share);
        if (share.max() == 0 || mean.high() <= MOST) {
            return Look.of(Side.MEETS, "");
        }
        return Look.of(mean.low() > MOST ? Side.BREAKS : Side.UNDECIDED, reason);
    }

    /** Returns the mean with an interval that misses on one side with each condition's share of the risk. */
    private Estimate strict(MeasureSummary summary) {
        return Summaries.summarise(summary.measure(), summary.samples(), 1 - 2 * risk / all.size())
                .mean();
    }
}
