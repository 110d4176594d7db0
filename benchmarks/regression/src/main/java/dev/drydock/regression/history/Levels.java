package dev.drydock.regression.history;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.stats.Samples;
import dev.drydock.stats.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Converts comparisons of two builds to a common scale. An older build that was not measured itself starts a new scale.
 *
 * <p>Each pair of builds has one time: its last clear result, or else its last, in the place of its first. A build's
 * level is that of its baseline times the measured change, unless that is noise, which would add up in a chain. A result
 * that cannot tell its build from the previous one is doubtful, and the search for steps believes its neighbours
 * instead, unless {@link Steps#SHORTEST} results in a row support it.
 */
final class Levels {
    /** Noise in a count reaches this many times its upper quartile. */
    private static final int NOISE_QUARTILES = 4;

    /** Even mean bytes vary by less than this share. */
    private static final double MOST_NOISE = 0.25;

    private final Map<String, Level> levels = new HashMap<>();
    private final Map<String, List<Level>> scales = new LinkedHashMap<>();
    private final Map<List<String>, Timed> times = new LinkedHashMap<>();
    private final List<Counted> counts = new ArrayList<>();

    /** The count from which the level of each build was scaled. */
    private final Map<String, Double> measured = new HashMap<>();

    /**
     * A result on a scale.
     *
     * @param searched the point's value without the doubtful changes of its baselines
     * @param drawn the baseline for the points of later builds
     * @param firm the baseline for their searched values
     */
    record Level(String reference, Point point, double searched, double drawn, double firm, boolean doubtful) {
        private static Level of(String reference, Point point) {
            return new Level(reference, point, point.value(), point.value(), point.value(), false);
        }
    }

    private record Counted(String oldBuild, String newBuild, String at, String jdk, Count count, double tolerance) {}

    private record Timed(String at, Change time) {
        Timed then(Timed next) {
            boolean worse = next.time.verdict() == BuildVerdict.UNCLEAR && time.verdict() != BuildVerdict.UNCLEAR;
            return worse ? this : new Timed(at, next.time);
        }
    }

    /** Adds a change of time. */
    void addTime(String oldBuild, String newBuild, String at, Change time) {
        times.merge(List.of(oldBuild, newBuild), new Timed(at, time), Timed::then);
    }

    private void place(String oldBuild, String newBuild, Timed result, double margin) {
        Level old = levels.computeIfAbsent(oldBuild, build -> Level.of(build, new Point(build, "", 1)));
        List<Level> scale = scales.getOrDefault(old.reference, List.of(old));
        old = old.doubtful ? settle(old, scale, margin) : old;
        levels.put(oldBuild, old);
        double previous = scale.getLast().firm;
        double expected = previous / old.firm - 1;
        Change time = result.time;
        double ratio = 1 + time.value();
        boolean decided = time.verdict() == BuildVerdict.SLOWER || time.verdict() == BuildVerdict.FASTER;
        boolean chance = !decided && (time.pairs().size() == 1 || (time.low() <= expected && expected <= time.high()));
        boolean noise = chance && time.verdict() == BuildVerdict.NO_DIFFERENCE;
        boolean doubtful = chance && !noise;
        double kept = decided || (Math.abs(time.value()) > margin && !noise) ? ratio : 1;
        double firm = doubtful ? previous : old.firm * kept;
        Point point = new Point(newBuild, result.at, old.drawn * ratio);
        add(new Level(old.reference, point, old.firm * ratio, old.drawn * kept, firm, doubtful));
    }

    /** Moves a doubtful level into the range of the results around it, before any other result depends on it. */
    private Level settle(Level old, List<Level> scale, double margin) {
        int at = scale.lastIndexOf(old);
        int until = Math.min(at + Steps.SHORTEST, scale.size());
        var range = scale.subList(Math.max(0, until - Steps.SHORTEST), until).stream()
                .collect(Collectors.summarizingDouble(Level::searched));
        double nearest = Math.clamp(old.firm, range.getMin(), range.getMax());
        double firm = until >= Steps.SHORTEST && Math.abs(nearest / old.firm - 1) > margin ? nearest : old.firm;
        scale.set(at, new Level(old.reference, old.point, old.searched, old.drawn, firm, true));
        return new Level(old.reference, old.point, old.searched, old.drawn, firm, false);
    }

    /**
     * Returns the values to search for steps. Doubtful ones leave the range of their neighbours only as far as {@link
     * Steps#SHORTEST} in a row do.
     */
    static double[] searched(List<Level> scale) {
        double[] values = scale.stream().mapToDouble(Level::searched).toArray();
        int last = 0;
        for (int next = 1; next < values.length; next++) {
            if (!scale.get(next).doubtful) {
                double low = Math.min(values[last], values[next]);
                double high = Math.max(values[last], values[next]);
                for (int i = last + 1; i + Steps.SHORTEST <= next; i++) {
                    Samples row = Samples.of(Arrays.copyOfRange(values, i, i + Steps.SHORTEST));
                    low = Math.min(low, row.max());
                    high = Math.max(high, row.min());
                }
                for (int i = last + 1; i < next; i++) {
                    values[i] = Math.clamp(values[i], low, high);
                }
                last = next;
            }
        }
        return values;
    }

    /** Adds a count. */
    void addCount(String oldBuild, String newBuild, String at, String machine, Count count, double tolerance) {
        int from = machine.indexOf("JDK");
        String jdk = from < 0 ? "" : machine.substring(from).intern();
        counts.add(new Counted(oldBuild, newBuild, at, jdk, count, tolerance));
    }

    /**
     * Returns the largest share that is noise. Noise shows both within results and between them, unlike a real change. Only
     * falls count within results, and rises at the end not at all, so that regressions are no evidence of noise.
     */
    private double noiseOfChain() {
        int until = counts.size();
        while (until > 0
                && counts.get(until - 1).count.after()
                        > counts.get(until - 1).count.before()) {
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

    /** Returns true if a result measures the newer build of the previous one again, on the same JDK. */
    private boolean isLink(int i) {
        return i > 0
                && counts.get(i).oldBuild.equals(counts.get(i - 1).newBuild)
                && counts.get(i).jdk.equals(counts.get(i - 1).jdk);
    }

    private double disagreement(int link) {
        return apart(counts.get(link - 1).count.after(), counts.get(link).count.before());
    }

    private static double apart(double one, double other) {
        return one == other ? 0 : Math.abs(one - other) / Math.max(Math.abs(one), Math.abs(other));
    }

    /**
     * Places a count. The first older build of a scale is a point too. If two measurements of a build differ only by noise,
     * the earlier is used, because the noise would otherwise pass for a change of environment, and add up.
     */
    private void placeCount(Counted result, double noise) {
        Count count = result.count;
        if (!levels.containsKey(result.oldBuild)) {
            add(Level.of(result.oldBuild, new Point(result.oldBuild, "", count.before())), count.before());
        }
        Level old = levels.get(result.oldBuild);
        double earlier = measured.get(result.oldBuild);
        boolean changed =
                CountSteps.isStep(earlier, count.before(), result.tolerance) && apart(earlier, count.before()) >= noise;
        double before = changed ? count.before() : earlier;
        double value = count.after();
        if (CountSteps.isStep(old.drawn, before, result.tolerance)) {
            // The environment changed the older build's count, so only the ratio is comparable, or near 0 the
            // difference.
            value = CountSteps.isStep(0, Math.min(old.drawn, before), result.tolerance)
                    ? old.drawn * count.after() / before
                    : Math.max(0, old.drawn + count.after() - before);
        }
        add(Level.of(old.reference, new Point(result.newBuild, result.at, value)), count.after());
    }

    private void add(Level level, double count) {
        add(level);
        if (level.equals(levels.get(level.point.build()))) {
            measured.put(level.point.build(), count);
        }
    }

    /** Adds a point. Its build stays on its first scale, and a doubtful level replaces no other. */
    private void add(Level level) {
        scales.computeIfAbsent(level.reference, reference -> new ArrayList<>()).add(level);
        String build = level.point.build();
        levels.merge(build, level, (was, now) -> !now.doubtful && was.reference.equals(now.reference) ? now : was);
    }

    /** Returns each scale, by the build at which it starts. Call it once, after the last result. */
    Map<String, List<Level>> byReference(double margin) {
        times.forEach((builds, result) -> place(builds.getFirst(), builds.getLast(), result, margin));
        double noise = noiseOfChain();
        counts.forEach(result -> placeCount(result, noise));
        return scales;
    }
}
