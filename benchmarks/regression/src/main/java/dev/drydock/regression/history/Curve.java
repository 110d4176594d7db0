package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.stats.Steps.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * History of one quantity of a benchmark from build to build.
 *
 * @param quantity {@link #TIME}, {@link #TIME_OF} and the name of a part, or the name of a count such as {@code bytes}
 * @param reference the oldest build, to which all levels are relative
 * @param points in the order of the file; those of a count begin with the reference
 * @param steps lasting changes of the level; each {@code at} is an index of a point. Those of a count are as measured there
 * @param latest the last value; a count as measured, not scaled
 * @param doubts where the steps may be wrong or incomplete
 */
public record Curve(
        Benchmark benchmark,
        String quantity,
        String reference,
        List<Point> points,
        List<Step> steps,
        double latest,
        List<Doubt> doubts) {
    public static final String TIME = "time";
    public static final String TIME_OF = "time of ";

    public Curve {
        points = List.copyOf(points);
        steps = List.copyOf(steps);
        doubts = List.copyOf(doubts);
    }

    /**
     * One measurement.
     *
     * @param build that was measured
     * @param at time in ISO 8601; empty if the file does not contain it
     * @param value time as a multiple of the reference's time, or a count as in the first result's environment
     */
    public record Point(String build, String at, double value) {}

    /** Returns true if its steps may be wrong or incomplete. */
    public boolean unsettled() {
        return !doubts.isEmpty();
    }

    /** Returns it with further doubts. */
    Curve with(List<Doubt> further) {
        List<Doubt> more = Stream.concat(further.stream(), doubts.stream()).toList();
        return new Curve(benchmark, quantity, reference, points, steps, latest, more);
    }

    /** Returns it as the successor of a curve that its baseline is not part of. */
    Curve unlinked() {
        return with(List.of(
                new Doubt(Doubt.Reason.UNLINKED, points.get(isTime() ? 0 : 1).build())));
    }

    public boolean isTime() {
        return isTime(quantity);
    }

    static boolean isTime(String quantity) {
        return quantity.equals(TIME) || quantity.startsWith(TIME_OF);
    }

    /** First measurement at a step's new level. */
    public Point since(Step step) {
        return points.get(step.at());
    }

    /** Last measurement at a step's old level, of another build unless the same one has moved a count before. */
    public Point before(Step step) {
        int at = step.at() - 1;
        while (at > 0
                && points.get(at).build().equals(since(step).build())
                && (isTime() || points.get(at).value() == points.get(at - 1).value())) {
            at--;
        }
        return points.get(at);
    }
}
