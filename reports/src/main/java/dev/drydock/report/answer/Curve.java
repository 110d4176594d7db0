package dev.drydock.report.answer;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.verdict.Contrast;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Margin;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The means of a measure along a swept number, and what they prove.
 *
 * @param points those that are neither lower bounds nor latencies without a steady state; at least two
 * @param variants all of its variants, and those of lines with the same results
 */
record Curve(List<Point> points, List<VariantRecord> variants) {
    /** A curve has levelled off if it stays within this share of its whole change. */
    private static final double LITTLE = 0.05;

    /** Single trials show a turn if it exceeds the ends by this share. */
    private static final double VISIBLE = 0.1;

    /** The value of one variant. */
    record Point(double x, VariantRecord variant, MeasureSummary summary) {
        double mean() {
            return summary.mean().value();
        }

        Optional<LeftOut> leftOut() {
            return LeftOut.of(summary.measure(), variant);
        }

        boolean isTestable(Point other) {
            return summary.mean().samples() > 1 && other.summary.mean().samples() > 1;
        }

        /** Returns true if the difference is noticeable, and significant as one of this many that could have been picked. */
        boolean differs(Point other, double tests) {
            return isTestable(other)
                    && Margin.isNoticeable(summary, other.summary)
                    && against(other).differs(tests);
        }

        /** Compares it with a point with which it {@link #isTestable}. */
        Contrast against(Point other) {
            return new Contrast(summary.measure(), variant, other.variant);
        }
    }

    /** Returns the different curves of a measure, in the order of the sweep. */
    static List<Curve> of(SweptAxis axis, Measure measure) {
        Map<List<List<Object>>, Curve> byResults = new LinkedHashMap<>();
        for (SweptAxis.Line line : axis.lines()) {
            List<Point> points = line.variants().stream()
                    .filter(variant -> !Overload.affects(measure, variant))
                    .flatMap(variant -> Variants.summary(variant, measure.name())
                            .filter(summary -> !summary.hasLowerBounds())
                            .map(summary -> new Point(axis.at(variant), variant, summary))
                            .stream())
                    .toList();
            if (points.size() > 1) {
                List<List<Object>> results = points.stream()
                        .map(point -> List.<Object>of(
                                point.x, point.summary.mean(), point.leftOut().map(LeftOut::share)))
                        .toList();
                byResults
                        .computeIfAbsent(results, some -> new Curve(points, new ArrayList<>()))
                        .variants
                        .addAll(line.variants());
            }
        }
        return List.copyOf(byResults.values());
    }

    Optional<Point> at(double x) {
        return points.stream().filter(point -> point.x == x).findFirst();
    }

    /** Returns the difference between its highest and its lowest mean. */
    double span() {
        return points.stream().mapToDouble(Point::mean).max().orElseThrow()
                - points.stream().mapToDouble(Point::mean).min().orElseThrow();
    }

    /** Returns true if every point has the same value, from all trials and all requests. */
    boolean isConstant() {
        return points.stream()
                .allMatch(point -> point.mean() == points.getFirst().mean()
                        && (point.summary.min() == point.summary.max()
                                || point.summary
                                        .samples()
                                        .equals(points.getFirst().summary.samples()))
                        && point.leftOut().isEmpty()
                        && point.summary.mean().samples() == point.variant.trialsDone());
    }

    /** Returns true if it turns, or its ends differ: significantly, if that can be tested. */
    boolean changes(int curves) {
        Point first = points.getFirst();
        Point last = points.getLast();
        return stops(curves).size() > 2
                || (first.isTestable(last) ? first.differs(last, curves) : first.mean() != last.mean());
    }

    /** Returns its ends, and between them its lowest and its highest point if these lie beyond both ends. */
    List<Point> stops(int curves) {
        double tests = curves * (points.size() * (points.size() - 1.0) / 2);
        Comparator<Point> byMean = Comparator.comparingDouble(Point::mean);
        List<Point> ends = List.of(points.getFirst(), points.getLast());
        Stream<Point> turns = Stream.of(
                        points.stream().min(byMean).orElseThrow(),
                        points.stream().max(byMean).orElseThrow())
                .filter(turn -> ends.stream()
                        .allMatch(end -> turn.isTestable(end)
                                ? turn.differs(end, tests)
                                : Math.abs(turn.mean() - end.mean()) > VISIBLE * end.mean()));
        return Stream.concat(ends.stream(), turns)
                .sorted(Comparator.comparingDouble(Point::x))
                .toList();
    }

    /** Returns the point from which on it is level: the means are alike, or three or more differ little even by their intervals. */
    Optional<Point> plateau() {
        Point last = points.getLast();
        return IntStream.range(1, points.size() - 1)
                .mapToObj(from -> points.subList(from, points.size()))
                .filter(tail -> tail.stream()
                        .allMatch(point -> !Margin.isNoticeable(point.summary, last.summary)
                                || (tail.size() >= 3 && isNear(point, last.mean()))))
                .map(List::getFirst)
                .findFirst();
    }

    private boolean isNear(Point point, double level) {
        Estimate mean = point.summary.mean();
        return Math.max(mean.high() - level, level - mean.low()) <= LITTLE * Math.abs(change());
    }

    /** Returns the neighbours between which more than half of the change happens, unless their step is as wide. */
    Optional<List<Point>> steepest() {
        double width = points.getLast().x - points.getFirst().x;
        return IntStream.range(1, points.size())
                .mapToObj(i -> points.subList(i - 1, i + 1))
                .filter(step -> (step.getLast().mean() - step.getFirst().mean()) / change() > 0.5
                        && step.getLast().x - step.getFirst().x < 0.4 * width
                        && step.getFirst().differs(step.getLast(), points.size()))
                .findFirst();
    }

    private double change() {
        return points.getLast().mean() - points.getFirst().mean();
    }

    /**
     * Returns the first two points at one of which it is significantly above another curve, and at the other below. Values
     * that leave out lost requests prove no order.
     */
    Optional<List<Point>> crossing(Curve other, int pairs) {
        Point before = null;
        boolean wasAbove = false;
        for (Point point : points) {
            Optional<Point> theirs = other.at(point.x)
                    .filter(found ->
                            found.leftOut().isEmpty() && point.leftOut().isEmpty())
                    .filter(found -> point.differs(found, (double) pairs * points.size()));
            if (theirs.isPresent()) {
                boolean above = point.mean() > theirs.get().mean();
                if (before != null && above != wasAbove) {
                    return Optional.of(List.of(before, point));
                }
                before = point;
                wasAbove = above;
            }
        }
        return Optional.empty();
    }
}
