package dev.drydock.scenario.search;

import dev.drydock.record.Estimate;
import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Expect.Comparison;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.stats.Summaries;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether a point meets all conditions. The expectations of its record say on which side the means are, and what
 * could not be checked; a side counts only if the whole confidence interval is on it.
 *
 * <p>An upper bound on a latency is also broken if most trials have no steady state, or if too many requests are lost and no
 * condition says how many may be: more than lie beyond a percentile, or else most. An upper bound on a percentile must
 * also hold for the requests of all trials together.
 *
 * @param all without {@code with}
 * @param risk probability that one look puts a point on the wrong side
 */
record Conditions(List<Expect> all, double risk) {
    private static final double MOST = 0.5;

    /** With so few requests beyond a percentile, 1 of 20 samples has none at all. */
    private static final double FEW_BEYOND = 3;

    private static final List<Side> BY_WEIGHT = List.of(Side.MEETS, Side.NOT_CHECKED, Side.UNDECIDED, Side.BREAKS);

    /**
     * @param point whose expectations are these conditions
     * @param withUnanswered summaries of the bounded measures by name, with the requests that were never answered
     */
    Look judge(VariantRecord point, Function<String, Optional<MeasureSummary>> withUnanswered) {
        List<Look> looks = new ArrayList<>();
        List<Look> guarded = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Expect condition : all) {
            Expectation judged = point.expectations().stream()
                    .filter(each -> each.text().equals(condition.text()))
                    .findFirst()
                    .orElseThrow();
            if (judged.status() == Status.UNDECIDED) {
                looks.add(Look.of(Side.NOT_CHECKED, (all.size() > 1 ? judged.text() + ": " : "") + judged.detail()));
            } else if (condition instanceof Expect.Bound bound) {
                looks.add(look(
                        bound,
                        judged,
                        point,
                        withUnanswered.apply(bound.measure().name())));
            } else {
                looks.add(
                        judged.status() == Status.HELD ? Look.of(Side.MEETS, "") : Look.of(Side.BREAKS, judged.text()));
            }
            if (looks.getLast().side() == Side.BREAKS) {
                broken.add(condition.text());
            }
            if (condition instanceof Expect.Bound bound
                    && isUpper(bound)
                    && bound.measure().is(Traits.Kind.LATENCY)) {
                List<Look> guards = guards(bound.measure(), judged, point);
                guarded.addAll(guards);
                if (guards.stream().anyMatch(guard -> guard.side() == Side.BREAKS)) {
                    broken.add("guards of " + condition.text());
                }
            }
        }
        // The reason is that of a guard only if no condition is broken by itself.
        if (looks.stream().noneMatch(look -> look.side() == Side.BREAKS)) {
            looks.addAll(guarded);
        }
        return looks.stream()
                .max(Comparator.<Look>comparingInt(look -> BY_WEIGHT.indexOf(look.side()))
                        .thenComparing(look -> Double.isFinite(look.excess()))
                        .thenComparingDouble(Look::excess))
                .orElseThrow()
                .breaking(broken);
    }

    private static boolean isUpper(Expect.Bound bound) {
        return List.of(Comparison.LESS, Comparison.AT_MOST, Comparison.EQUAL).contains(bound.comparison());
    }

    private Look look(Expect.Bound bound, Expectation judged, VariantRecord point, Optional<MeasureSummary> counted) {
        Optional<MeasureSummary> measured =
                Variants.summary(point, bound.measure().name());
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
        Look look = new Look(
                side,
                reason,
                (isUpper(bound) ? 1 : -1) * (mean.value() - limit) / size,
                (mean.high() - mean.low()) / 2 / size);
        return PooledPercentile.of(bound.measure(), point)
                .filter(pooled -> isUpper(bound))
                .map(pooled -> pooled(look, bound, mean, pooled))
                .orElse(look);
    }

    /** Judges by the percentile of all trials together if that is higher. It gets the relative interval of the mean. */
    private Look pooled(Look ofMean, Expect.Bound bound, Estimate mean, PooledPercentile pooled) {
        String named = all.size() == 1 ? "" : bound.text() + ", ";
        Look look = ofMean;
        if (mean.value() > 0 && pooled.nanos() > mean.value()) {
            double factor = pooled.nanos() / mean.value();
            Side side = !bound.comparison().holds(factor * mean.low(), bound.bound()) && mean.samples() > 1
                    ? Side.BREAKS
                    : bound.comparison().holds(factor * mean.high(), bound.bound()) ? ofMean.side() : Side.UNDECIDED;
            String reason = side == ofMean.side() ? ofMean.reason() : named + Means.pooled(pooled);
            look = new Look(side, reason, factor * (ofMean.excess() + 1) - 1, factor * ofMean.noise());
        }
        return look.side() == Side.MEETS && pooled.varies() && pooled.beyond() < FEW_BEYOND
                ? new Look(Side.UNDECIDED, named + "too few requests", look.excess(), look.noise())
                : look;
    }

    /** Looks at what makes a latency meaningless. */
    private List<Look> guards(Measure latency, Expectation judged, VariantRecord point) {
        List<Look> looks = new ArrayList<>();
        Overload.share(latency, point).ifPresent(share -> looks.add(atMost(MOST, share, SearchWords.NO_STEADY_STATE)));
        boolean ofTail = PooledPercentile.isPercentile(latency) && !PointRuns.isLossBounded(all, latency);
        if (ofTail || judged.status() == Status.UNDECIDED) {
            double most = ofTail ? 1 - latency.traits().quantile() : MOST;
            LeftOut.all(latency, name -> Variants.summary(point, name))
                    .ifPresent(out -> looks.add(atMost(most, out.summary(), LeftOutWords.clause(out))));
        }
        return looks;
    }

    private Look atMost(double most, MeasureSummary share, String reason) {
        Estimate mean = strict(share);
        if (share.max() == 0) {
            return Look.of(Side.MEETS, "");
        }
        Side side = mean.high() <= most ? Side.MEETS : mean.low() > most ? Side.BREAKS : Side.UNDECIDED;
        return new Look(
                side, side == Side.MEETS ? "" : reason, mean.value() / most - 1, (mean.high() - mean.low()) / 2 / most);
    }

    /** Returns the mean with an interval that misses on one side with each condition's share of the risk. */
    private Estimate strict(MeasureSummary summary) {
        return Summaries.summarise(summary.measure(), summary.samples(), 1 - 2 * risk / all.size())
                .mean();
    }
}
