package dev.drydock.regression.history;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.CountLevel.Counted;
import dev.drydock.regression.history.CountLevel.Scaling;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.regression.history.Doubt.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Places the counts of a benchmark on a common scale, on which a change of environment is no step. An older build that
 * was not measured itself starts a new scale.
 */
final class CountLevels implements Levels {
    /** The older build of a result in which only the newer one has the count. It is compared with the result before. */
    private static final String NO_BASELINE = "\0";

    private final Benchmark benchmark;
    private final String name;

    /** The results that have this count. */
    private final Map<Comparison, List<Counted>> comparisons = new TreeMap<>(Comparison.ORDER);

    private final Map<String, List<CountLevel>> scales = new LinkedHashMap<>();
    private final Map<String, Place> places = new HashMap<>();

    /** Where a build was last measured on its first scale. */
    private record Place(String reference, int index) {}

    /** Creates levels after some comparisons. These should have had bytes, but a benchmark's own counter may be new. */
    CountLevels(Benchmark benchmark, String name, List<Comparison> earlier) {
        this.benchmark = benchmark;
        this.name = name;
        if (name.equals(AllocatedBytes.NAME)) {
            earlier.forEach(comparison -> comparisons.put(comparison, new ArrayList<>()));
        }
    }

    /** Adds a result, which may lack this count. */
    void add(Comparison comparison, ComparedBenchmark result) {
        List<Counted> results = comparisons.computeIfAbsent(comparison, _ -> new ArrayList<>());
        Count count = result.counts().get(name);
        Double alone = result.onlyNew().get(name);
        if (count != null || alone != null) {
            boolean bytes = name.equals(AllocatedBytes.NAME);
            Count known = count != null ? count : new Count(alone, alone);
            double margin = known.mean() ? AllocatedBytes.MARGIN_OF_MEANS : AllocatedBytes.margin(benchmark);
            results.add(new Counted(
                    count != null ? comparison.oldBuild() : NO_BASELINE,
                    comparison.newBuild(),
                    result.at(),
                    Environment.of(known, result),
                    known,
                    bytes ? margin : 0,
                    bytes ? AllocatedBytes.margin(benchmark, known) : 0,
                    result.hasFewPairs(),
                    result.time().isPresent()));
        }
    }

    @Override
    public List<Curve> curves(String quantity, double margin) {
        List<Counted> results = new ArrayList<>();
        comparisons.values().stream()
                .flatMap(CountLevels::best)
                .forEach(result -> results.add(
                        result.oldBuild().equals(NO_BASELINE)
                                ? result.since(results.isEmpty() ? result : results.getLast())
                                : result));
        double noise = ChainNoise.of(results);
        results.forEach(result -> place(result, noise));
        List<Doubt> gaps = comparisons.keySet().stream()
                .filter(each -> comparisons.get(each).isEmpty())
                .map(each -> new Doubt(Reason.MISSING, each.newBuild()))
                .toList();
        return scales.entrySet().stream()
                .map(scale -> {
                    CountSteps found = new CountSteps(scale.getValue());
                    return new Curve(
                            benchmark,
                            quantity,
                            scale.getKey(),
                            points(scale.getValue()),
                            found.steps(),
                            scale.getValue().getLast().count().after(),
                            Stream.concat(gaps.stream(), found.doubts().stream())
                                    .toList());
                })
                .toList();
    }

    /** Returns the firm results of a comparison, or else all. */
    private static Stream<Counted> best(List<Counted> results) {
        return results.stream().anyMatch(Counted::isFirm) ? results.stream().filter(Counted::isFirm) : results.stream();
    }

    /** A fall in another environment may not fit on the scale, so all points rise until none is negative without reason. */
    private static List<Point> points(List<CountLevel> scale) {
        double lift = scale.stream()
                .mapToDouble(level -> Math.min(0, level.count().after()) - level.value())
                .reduce(0, Math::max);
        return scale.stream()
                .map(CountLevel::point)
                .map(point -> new Point(point.build(), point.at(), point.value() + lift))
                .toList();
    }

    private void place(Counted result, double noise) {
        if (!places.containsKey(result.oldBuild())) {
            append(result.oldBuild(), first(result));
        }
        Place baseline = places.get(result.oldBuild());
        List<CountLevel> scale = scales.get(baseline.reference);
        CountLevel old = scale.get(baseline.index);
        double before = hasMoved(old.result(), result, noise)
                ? result.count().before()
                : old.count().after();
        Scaling scaling = new Scaling(old.value(), before, result.stray());
        double value = scaling.toScale(result.count().after());
        if (result.count().chance()) {
            // The count may be anywhere between those of the two builds, so the curve moves no further than it must.
            value = Math.clamp(scale.getLast().value(), Math.min(old.value(), value), Math.max(old.value(), value));
        }
        Point point = new Point(result.newBuild(), result.at(), value);
        append(baseline.reference, new CountLevel(point, result, baseline.index, scaling));
    }

    /** Returns the older build of a result as the first level of a scale. */
    private static CountLevel first(Counted result) {
        Count count = result.count();
        double before = count.before();
        // Only the forks of the newer build are saved, but means scatter alike in both.
        List<Double> forks = count.forks().stream()
                .filter(_ -> count.mean())
                .map(fork -> fork - count.after() + before)
                .toList();
        Counted own = new Counted(
                result.oldBuild(),
                result.oldBuild(),
                result.at(),
                result.environment(),
                new Count(before, before, count.mean(), 0, false, forks, count.withJmh()),
                result.margin(),
                result.tolerance(),
                result.few(),
                result.timed());
        return new CountLevel(
                new Point(result.oldBuild(), "", before), own, 0, new Scaling(before, before, result.stray()));
    }

    /**
     * Returns true if the environment has changed the count of a baseline. Noise would pass for such a change, and add
     * up. What another JDK or flag changes is no noise, however small, and neither is the distance of a mean from a lowest turn.
     */
    private static boolean hasMoved(Counted earlier, Counted later, double noise) {
        double was = earlier.count().after();
        double now = later.count().before();
        // One more byte in the older build may be stray, unless the newer build has it too.
        boolean stray = now > was
                && now - was <= later.stray()
                && CountLevel.isStep(now, later.count().after(), later.tolerance());
        return !earlier.isLike(later)
                || (!stray && CountLevel.isStep(was, now, later.tolerance()) && ChainNoise.apart(was, now) >= noise);
    }

    private void append(String reference, CountLevel level) {
        List<CountLevel> scale = scales.computeIfAbsent(reference, _ -> new ArrayList<>());
        places.merge(
                level.point().build(),
                new Place(reference, scale.size()),
                (was, now) -> was.reference.equals(reference) ? now : was);
        scale.add(level);
    }
}
