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
    private final Set<String> provisional = new HashSet<>();
    private final List<Timed> times = new ArrayList<>();
    private final Map<List<String>, Integer> firsts = new HashMap<>();

    /** @param unclear the factor in the value that comes from unclear comparisons */
    private record Level(String reference, double value, double unclear) {}

    private record Timed(String oldBuild, String newBuild, String at, Change time) {}

    /** Adds a change of time. It also corrects the first result of the same builds, on which later ones rest. */
    void addTime(String oldBuild, String newBuild, String at, Change time) {
        int index = firsts.computeIfAbsent(List.of(oldBuild, newBuild), builds -> times.size());
        times.add(new Timed(oldBuild, newBuild, at, time));
        Timed first = times.get(index);
        if (time.verdict() != BuildVerdict.UNCLEAR && time.verdict() != first.time.verdict()) {
            times.set(index, new Timed(oldBuild, newBuild, first.at, time));
        }
    }

    /** Later builds inherit any change that exceeds the margin; an unclear one until it is measured again. */
    private void place(String oldBuild, String newBuild, String at, Change time, double margin) {
        Level old = levels.computeIfAbsent(oldBuild, build -> new Level(build, 1, 1));
        if (provisional.remove(newBuild)) {
            levels.remove(newBuild);
        }
        if (time.verdict() == BuildVerdict.UNCLEAR && !levels.containsKey(newBuild)) {
            provisional.add(newBuild);
        }
        double ratio = 1 + time.value();
        boolean large = Math.abs(time.value()) > margin;
        boolean changed = large || time.verdict() == BuildVerdict.SLOWER || time.verdict() == BuildVerdict.FASTER;
        boolean noInterval =
                time.verdict() == BuildVerdict.UNCLEAR && time.pairs().size() == 1;
        double unclear = large && (noInterval || (time.low() <= 0 && time.high() >= 0)) ? ratio : 1;
        add(old, new Point(newBuild, at, old.value * ratio), changed, unclear);
    }

    /** Adds a count. The first older build of a scale is a point too. */
    void addCount(String oldBuild, String newBuild, String at, Count count, double tolerance) {
        if (!levels.containsKey(oldBuild)) {
            add(new Level(oldBuild, count.before(), 1), new Point(oldBuild, "", count.before()), false, 1);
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
        add(old, new Point(newBuild, at, value), CountSteps.isStep(old.value, value, tolerance), 1);
    }

    private void add(Level old, Point point, boolean changed, double unclear) {
        points.computeIfAbsent(old.reference, reference -> new ArrayList<>()).add(point);
        confirmed.computeIfAbsent(old.reference, reference -> new ArrayList<>()).add(point.value() / old.unclear);
        levels.putIfAbsent(
                point.build(), changed ? new Level(old.reference, point.value(), old.unclear * unclear) : old);
    }

    /** Returns the values of a scale without inherited changes that may be chance: repeating those is no evidence. */
    double[] confirmed(String reference) {
        return confirmed.get(reference).stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /** Points of each scale, by the build at which it starts. Call it once, after the last result. */
    Map<String, List<Point>> byReference(double margin) {
        times.forEach(each -> place(each.oldBuild, each.newBuild, each.at, each.time, margin));
        return points;
    }
}
