package dev.drydock.regression.history;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.Curve.Point;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts measurements that each compare two builds to a common scale. A build's level is that of the older build it
 * was compared with, times the measured ratio. An older build that was not measured itself starts a separate scale,
 * because nothing connects it with the others.
 *
 * <p>A build whose comparison showed no change takes the older build's level. Otherwise, in a chain in which each commit
 * is compared with the previous one, small errors would accumulate and look like steps.
 */
final class Levels {
    private final Map<String, Level> levels = new HashMap<>();
    private final Map<String, List<Point>> points = new LinkedHashMap<>();

    private final Map<String, List<Double>> confirmed = new HashMap<>();
    private final List<Timed> times = new ArrayList<>();
    private final Map<List<String>, Timed> lasts = new HashMap<>();

    /**
     * @param unclear the factor in the value that comes from unclear comparisons
     * @param clear whether the build's own comparison was clear
     */
    private record Level(String reference, double value, double unclear, boolean clear) {}

    private record Timed(String oldBuild, String newBuild, String at, Change time) {
        boolean isClear() {
            return time.verdict() != BuildVerdict.UNCLEAR;
        }
    }

    /** Adds a change of time. */
    void addTime(String oldBuild, String newBuild, String at, Change time) {
        times.add(new Timed(oldBuild, newBuild, at, time));
        lasts.merge(
                List.of(oldBuild, newBuild),
                times.getLast(),
                (was, now) -> now.isClear() || !was.isClear() ? now : was);
    }

    /** The last result of two builds corrects the others; if unclear, only the first, as its copies are no evidence. */
    private Timed corrected(Timed result, Set<Timed> used) {
        Timed last = lasts.get(List.of(result.oldBuild, result.newBuild));
        boolean agrees = last.time.verdict() == result.time.verdict() && includes(last.time, result.time.value());
        return (last.isClear() || used.add(last)) && !agrees
                ? new Timed(last.oldBuild, last.newBuild, result.at, last.time)
                : result;
    }

    private static boolean includes(Change time, double value) {
        return time.low() <= value && value <= time.high();
    }

    /** Later builds inherit a change that exceeds the margin, unless it is the noise of "no difference". */
    private void place(Timed result, double margin) {
        Level old = levels.computeIfAbsent(result.oldBuild, build -> new Level(build, 1, 1, true));
        Change time = result.time;
        double ratio = 1 + time.value();
        boolean decided = time.verdict() == BuildVerdict.SLOWER || time.verdict() == BuildVerdict.FASTER;
        boolean chance = !decided && (time.pairs().size() == 1 || includes(time, 0));
        boolean noise = chance && time.verdict() == BuildVerdict.NO_DIFFERENCE;
        double kept = decided || (Math.abs(time.value()) > margin && !noise) ? ratio : 1;
        Point point = new Point(result.newBuild, result.at, old.value * ratio);
        add(old, point, old.value * kept, chance ? kept : 1, result.isClear());
    }

    /** Adds a count. The first older build of a scale is a point too. */
    void addCount(String oldBuild, String newBuild, String at, Count count, double tolerance) {
        if (!levels.containsKey(oldBuild)) {
            double first = count.before();
            add(new Level(oldBuild, first, 1, true), new Point(oldBuild, "", first), first, 1, true);
        }
        Level old = levels.get(oldBuild);
        double value = count.after();
        if (CountSteps.isStep(old.value, count.before(), tolerance)) {
            // The environment changed the older build's count, so only the ratio is comparable, or near 0 the
            // difference.
            value = CountSteps.isStep(0, Math.min(old.value, count.before()), tolerance)
                    ? old.value * count.after() / count.before()
                    : Math.max(0, old.value + count.after() - count.before());
        }
        add(
                old,
                new Point(newBuild, at, value),
                CountSteps.isStep(old.value, value, tolerance) ? value : old.value,
                1,
                true);
    }

    /** A build's last result on its first scale sets its level, but only a clear one replaces a clear one. */
    private void add(Level old, Point point, double level, double unclear, boolean clear) {
        points.computeIfAbsent(old.reference, reference -> new ArrayList<>()).add(point);
        confirmed.computeIfAbsent(old.reference, reference -> new ArrayList<>()).add(point.value() / old.unclear);
        levels.merge(
                point.build(),
                new Level(old.reference, level, old.unclear * unclear, clear),
                (was, now) -> (clear || !was.clear) && was.reference.equals(now.reference) ? now : was);
    }

    /** Returns the values of a scale without inherited changes that may be chance: repeating those is no evidence. */
    double[] confirmed(String reference) {
        return confirmed.get(reference).stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /** Points of each scale, by the build at which it starts. Call it once, after the last result. */
    Map<String, List<Point>> byReference(double margin) {
        Set<Timed> used = new HashSet<>();
        times.forEach(each -> place(corrected(each, used), margin));
        return points;
    }
}
