package dev.drydock.report.answer;

import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord.Point;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The variants, or the points of a search, in which a time had neither ended nor passed its bound when the trials were over. */
record ShortTrials(RunRecord run) {
    /** The time has to pass the bound clearly, and may begin later in other trials. */
    private static final double MARGIN = 1.25;

    /** Returns true if longer trials would decide a point. */
    boolean affect(Point point) {
        return neededNanos(point) > 0;
    }

    /** Says which points these are, and which duration they need. */
    Optional<String> advice() {
        List<Point> affected = run.search().series().stream()
                .flatMap(series -> series.points().stream())
                .filter(this::affect)
                .toList();
        return affected.stream()
                .max(Comparator.comparingDouble(this::neededNanos))
                .map(most -> Caveats.with(
                                run,
                                affected.stream()
                                        .map(new SearchWords(run)::variant)
                                        .toList())
                        + advice(neededNanos(most)));
    }

    /** Says which duration decides the expectations that were not checked for this reason. */
    Optional<String> adviceForExpectations() {
        return run.variants().stream()
                .map(variant -> neededNanos(
                        variant,
                        variant.expectations().stream()
                                .filter(each -> each.status() == Verdict.Status.UNDECIDED)
                                .map(Expectation::text)
                                .toList()))
                .filter(nanos -> nanos > 0)
                .max(Double::compare)
                .map(ShortTrials::advice);
    }

    private static String advice(double nanos) {
        return "the trials are too short to tell: add --set duration=" + (long) Math.ceil(nanos / 1e10) * 10 + "s";
    }

    private double neededNanos(Point point) {
        return point.side() == Side.NOT_CHECKED
                ? neededNanos(new SearchWords(run).variant(point), run.search().conditions())
                : 0;
    }

    /** Returns a duration in which each such time ends or passes its bound; 0 if there is none. */
    private double neededNanos(VariantRecord variant, List<String> conditions) {
        long duration = run.durationOf(variant);
        return conditions.stream()
                .flatMap(condition -> Bound.of(condition, variant).stream())
                .flatMap(bound -> Variants.summary(variant, bound.measure().name())
                        .filter(summary -> summary.hasLowerBounds() && summary.min() < bound.value())
                        .map(summary -> MARGIN * (duration + bound.value() - summary.min()))
                        .stream())
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(0);
    }
}
