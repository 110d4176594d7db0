package dev.drydock.regression.history;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.stats.Samples;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts the counts of a benchmark to a common scale, on which a change of environment is no step. An older build that
 * was not measured itself starts a new scale.
 */
final class CountLevels implements Levels {
    /** Noise in a count reaches this many times its upper quartile. */
    private static final int NOISE_QUARTILES = 4;

    /** Even mean bytes vary by less than this share. */
    private static final double MOST_NOISE = 0.25;

    private final Benchmark benchmark;
    private final String name;
    private final List<Counted> counts = new ArrayList<>();
    private final Map<String, Level> levels = new HashMap<>();
    private final Map<String, List<Level>> scales = new LinkedHashMap<>();
    private final Map<String, Lifted> lifted = new HashMap<>();
    private boolean hasGap;

    /**
     * A count on a scale.
     *
     * @param count the result from which it was scaled
     * @param tolerance relative change that may be chance
     * @param index its place on the scale
     * @param baseline the index of the level that it was compared with
     * @param few whether it rests on few pairs
     * @param unit the factor that converts a difference between points to a measured one
     */
    private record Level(
            String reference,
            Point point,
            Count count,
            double tolerance,
            int jdk,
            int index,
            int baseline,
            boolean few,
            double unit) {
        double measured() {
            return count.after();
        }

        Level plus(double more) {
            Point moved = new Point(point.build(), point.at(), point.value() + more);
            return new Level(reference, moved, count, tolerance, jdk, index, baseline, few, unit);
        }

        /** Returns true if its own comparison has found a change. */
        boolean hasChanged() {
            return !count.chance() && CountSteps.isStep(count.before(), count.after(), tolerance);
        }

        /** Returns true unless the forks of both show a difference. */
        boolean isLike(Level later) {
            Count change = new Count(measured(), later.measured(), count.mean() || later.count.mean());
            return jdk == later.jdk
                    && (isVague() || later.isVague())
                    && !(CountSteps.isStep(change.before(), change.after(), Math.min(tolerance, later.tolerance))
                            && new ComparedForks(ComparedForks.of(count), ComparedForks.of(later.count)).show(change));
        }

        private boolean isVague() {
            return count.chance() || !count.forks().isEmpty();
        }
    }

    /** The first points of a scale keep the steps that they had before they were lifted, which can shrink them below any tolerance. */
    private record Lifted(int points, List<Step> steps) {}

    private record Counted(String oldBuild, String newBuild, String at, int jdk, Count count, boolean few) {}

    CountLevels(Benchmark benchmark, String name) {
        this.benchmark = benchmark;
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Notes that a later result lacks this count, so that a change may be unknown. */
    void addGap() {
        hasGap = true;
    }

    /** Adds a result, which may rest on few pairs. */
    void add(String oldBuild, String newBuild, String at, int jdk, Count count, boolean few) {
        counts.add(new Counted(oldBuild, newBuild, at, jdk, count, few));
    }

    @Override
    public List<Curve> curves(String quantity, double margin) {
        double noise = noiseOfChain();
        counts.forEach(result -> place(result, noise));
        return scales.values().stream().map(scale -> curve(quantity, scale)).toList();
    }

    private Curve curve(String quantity, List<Level> scale) {
        CountSteps.Found found = search(scale);
        Set<Integer> listed = found.steps().stream().map(Step::at).collect(Collectors.toSet());
        return new Curve(
                benchmark,
                quantity,
                scale.getFirst().reference,
                scale.stream().map(Level::point).toList(),
                found.steps(),
                hasGap
                        || !found.complete()
                        || IntStream.range(1, scale.size())
                                .anyMatch(at -> isUnsettled(scale, at)
                                        || (!listed.contains(at) && wasMeasuredApart(scale, at))));
    }

    private CountSteps.Found search(List<Level> scale) {
        CountSteps.Found found = CountSteps.of(
                scale.stream().mapToDouble(each -> each.point.value()).toArray(),
                at -> scale.get(at).tolerance,
                at -> scale.get(at).baseline,
                (earlier, later, since) -> isAlike(scale.get(earlier), scale.get(later), since));
        Lifted earlier = lifted.getOrDefault(scale.getFirst().reference, new Lifted(0, List.of()));
        Stream<Step> later = found.steps().stream().filter(step -> step.at() >= earlier.points);
        return new CountSteps.Found(Stream.concat(earlier.steps.stream(), later).toList(), found.complete());
    }

    /** A comparison with a build of the current level knows more than the few numbers that were saved. */
    private static boolean isAlike(Level earlier, Level later, int since) {
        return !(later.hasChanged() && later.baseline >= since) && earlier.isLike(later);
    }

    /** Returns true if a count differs from the previous one as measured, however small scaling has made that. */
    private static boolean wasMeasuredApart(List<Level> scale, int at) {
        Level previous = scale.get(at - 1);
        Level next = scale.get(at);
        double from = next.measured() - next.unit * (next.point.value() - previous.point.value());
        return !isAlike(previous, next, at - 1)
                && next.point.value() != previous.point.value()
                && CountSteps.isStep(from, next.measured(), Math.max(previous.tolerance, next.tolerance));
    }

    private static boolean isUnsettled(List<Level> scale, int at) {
        Level previous = scale.get(at - 1);
        Level next = scale.get(at);
        boolean mayDiffer = next.count.chance();
        boolean mayBeLuck = next.few
                && CountSteps.isStep(previous.point.value(), next.point.value(), next.tolerance)
                && !(agree(scale, at - ComparedForks.FEWEST) && agree(scale, at));
        return (mayDiffer && next.baseline == at - 1) || ((mayDiffer || mayBeLuck) && !previous.isLike(next));
    }

    /** Returns true if enough results from this index on have the same count to make up for their few forks. */
    private static boolean agree(List<Level> scale, int from) {
        int until = from + ComparedForks.FEWEST;
        return from >= 0
                && until <= scale.size()
                && scale.subList(from, until).stream()
                        .noneMatch(
                                each -> CountSteps.isStep(scale.get(from).measured(), each.measured(), each.tolerance));
    }

    /**
     * Returns the largest share that is noise, for files that do not mark their means. Noise shows both within results and
     * between them, unlike a real change. Only falls count within results, and nothing after the last fall, so that
     * regressions do not change it.
     */
    private double noiseOfChain() {
        int until = counts.size();
        while (until > 0
                && counts.get(until - 1).count.after()
                        >= counts.get(until - 1).count.before()) {
            until--;
        }
        int[] links = IntStream.range(0, until).filter(this::isLink).toArray();
        if (links.length < Steps.SHORTEST) {
            return 0;
        }
        Samples between =
                Samples.of(Arrays.stream(links).mapToDouble(this::disagreement).toArray());
        Samples falls = Samples.of(Arrays.stream(links)
                .mapToObj(i -> counts.get(i).count)
                .mapToDouble(count -> apart(count.before(), Math.min(count.before(), count.after())))
                .toArray());
        // Only about half of the results fall, so their upper quartile understates the noise.
        double within = NOISE_QUARTILES * falls.quantile(0.75);
        return Math.min(MOST_NOISE, NOISE_QUARTILES * Math.min(between.quantile(0.75), within));
    }

    /** Returns true if a result measures the newer build of the previous one again, on the same JDK, and both seem exact. */
    private boolean isLink(int i) {
        return i > 0
                && counts.get(i).oldBuild.equals(counts.get(i - 1).newBuild)
                && counts.get(i).jdk == counts.get(i - 1).jdk
                && !counts.get(i).count.mean()
                && !counts.get(i - 1).count.mean();
    }

    private double disagreement(int link) {
        return apart(counts.get(link - 1).count.after(), counts.get(link).count.before());
    }

    private static double apart(double one, double other) {
        return one == other ? 0 : Math.abs(one - other) / Math.max(Math.abs(one), Math.abs(other));
    }

    /**
     * Places a count. The first older build of a scale is a point too. If two measurements of a build differ only by noise,
     * the earlier is used, because the noise would otherwise pass for a change of environment, and add up. What another JDK
     * changes is no noise, however small, and neither is the distance of a mean from a lowest turn.
     */
    private void place(Counted result, double noise) {
        Count count = result.count;
        double tolerance = name.equals(AllocatedBytes.NAME) ? AllocatedBytes.margin(benchmark, count) : 0;
        if (!levels.containsKey(result.oldBuild)) {
            Point first = new Point(result.oldBuild, "", count.before());
            // Only the forks of the newer build are saved, but means scatter alike in both.
            List<Double> forks = count.forks().stream()
                    .filter(any -> count.mean())
                    .map(fork -> fork - count.after() + count.before())
                    .toList();
            Count own = new Count(count.before(), count.before(), count.mean(), 0, false, forks, count.withJmh());
            add(new Level(result.oldBuild, first, own, tolerance, result.jdk, 0, 0, result.few, 1));
        }
        Level old = levels.get(result.oldBuild);
        // One more byte in the older build may be stray, unless the newer build has it too.
        boolean stray = count.before() > old.measured() && CountSteps.isStep(count.before(), count.after(), tolerance);
        boolean moved = stray
                ? exceedsStray(old.measured(), count.before(), tolerance)
                : CountSteps.isStep(old.measured(), count.before(), tolerance);
        boolean changed = old.jdk != result.jdk
                || old.count.mean() != count.mean()
                || (moved && apart(old.measured(), count.before()) >= noise);
        double before = changed ? count.before() : old.measured();
        double drawn = old.point.value();
        List<Level> scale = scales.get(old.reference);
        // If the environment changed the older build's count, only the ratio is comparable, or near 0 the difference.
        double value = count.after() + (drawn - before);
        double unit = 1;
        if (exceedsStray(0, Math.min(Math.min(drawn, before), Math.abs(drawn - before)), tolerance)) {
            value = drawn * count.after() / before;
            unit = before / drawn;
        }
        if (value < 0 && count.after() >= 0 && CountSteps.isStep(0, value, tolerance)) {
            // The scale has no room for this fall, so it moves to today's environment.
            lift(old.reference, before - drawn);
            drawn = before;
            value = count.after();
        }
        if (count.chance()) {
            // The count may be anywhere between those of the two builds, so the curve moves no further than it must.
            value = Math.clamp(scale.getLast().point.value(), Math.min(drawn, value), Math.max(drawn, value));
        }
        Point point = new Point(result.newBuild, result.at, Math.max(Math.min(0, count.after()), value));
        add(new Level(old.reference, point, count, tolerance, result.jdk, scale.size(), old.index, result.few, unit));
    }

    /** Returns true for a step of more than the bytes that a measurement itself may allocate. */
    private static boolean exceedsStray(double one, double other, double tolerance) {
        return CountSteps.isStep(one, other, tolerance)
                && (tolerance == 0 || Math.abs(other - one) > AllocatedBytes.LEAST);
    }

    private void lift(String reference, double by) {
        List<Step> steps = search(scales.get(reference)).steps().stream()
                .map(step -> new Step(step.at(), step.before() + by, step.after() + by))
                .toList();
        lifted.put(reference, new Lifted(scales.get(reference).size(), steps));
        scales.get(reference).replaceAll(level -> level.plus(by));
        levels.replaceAll((build, level) -> level.reference.equals(reference) ? level.plus(by) : level);
    }

    /** Adds a point. Its build stays on its first scale. */
    private void add(Level level) {
        scales.computeIfAbsent(level.reference, reference -> new ArrayList<>()).add(level);
        levels.merge(level.point.build(), level, (was, now) -> was.reference.equals(now.reference) ? now : was);
    }
}
