package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.decision.Series;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.regression.history.TimeDoubts.Baseline;
import dev.drydock.regression.history.TimeDoubts.Result;
import dev.drydock.stats.Samples;
import dev.drydock.stats.StepFit;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Converts the times of a benchmark to a common scale. An older build that was not measured itself starts a new scale,
 * unless a result without a time links it to one. That scale then goes on from its latest level, and is unsettled.
 *
 * <p>Each comparison has one time: its last clear result, or else its last, in the place of its first. A build's
 * level is that of its baseline times the measured change, unless that is small, and noise could add up in a chain. A result
 * that cannot tell its build from the previous one is doubtful, and the search for steps believes the last clear one
 * instead, unless {@link Steps#SHORTEST} results in a row support it.
 */
final class TimeLevels implements Levels {
    private final Benchmark benchmark;
    private final Map<String, Level> levels = new HashMap<>();
    private final Map<String, List<Level>> scales = new LinkedHashMap<>();
    private final Map<Comparison, Optional<Timed>> times = new LinkedHashMap<>();

    /** The results behind the levels of each scale. */
    private final Map<String, List<Result>> results = new HashMap<>();

    /** For each build, the share by which its level may be wrong. */
    private final Map<String, Double> reaches = new HashMap<>();

    /** The ratios of each baseline's results so far. */
    private final Map<String, List<Double>> ratios = new HashMap<>();

    /** For each build without a time, the build whose level it is assumed to have. */
    private final Map<String, String> standIns = new HashMap<>();

    /** Those that concern every scale. */
    private final Set<Doubt> doubts = new LinkedHashSet<>();

    /** For each scale, the first baseline that is drawn with a doubtful change which the search leaves out. */
    private final Map<String, String> unclear = new HashMap<>();

    /**
     * A result on a scale.
     *
     * @param searched the point's value without the doubtful changes of its baselines
     * @param drawn the baseline for the points of later builds
     * @param firm the baseline for their searched values
     */
    private record Level(String reference, Point point, double searched, double drawn, double firm, boolean doubtful) {
        private static Level of(String reference, Point point) {
            return new Level(reference, point, point.value(), point.value(), point.value(), false);
        }

        private boolean suggests(Step step) {
            return doubtful && Math.abs(searched - step.after()) < Math.abs(searched - step.before());
        }
    }

    /**
     * @param environment the machine, JDK and flags
     * @param contested whether it has replaced a result from another environment that contradicts it
     */
    private record Timed(String at, String environment, Change time, boolean contested) {
        Timed then(Timed next) {
            boolean clear = time.verdict() != BuildVerdict.UNCLEAR;
            if (clear && next.time.verdict() == BuildVerdict.UNCLEAR) {
                return this;
            }
            double gap = Math.max(next.time.low() - time.high(), time.low() - next.time.high());
            boolean contradicts = clear && gap > 0 && Math.abs(next.time.value() - time.value()) > time.margin();
            return new Timed(
                    at,
                    next.environment,
                    next.time,
                    contested || (contradicts && !environment.equals(next.environment)));
        }
    }

    TimeLevels(Benchmark benchmark) {
        this.benchmark = benchmark;
    }

    /** Creates levels that begin with results without a time. */
    static TimeLevels after(List<Comparison> earlier, Benchmark benchmark) {
        TimeLevels levels = new TimeLevels(benchmark);
        earlier.forEach(levels::addUntimed);
        return levels;
    }

    /** Adds a change of time that was measured in an environment. */
    void add(Comparison comparison, String at, String environment, Change time) {
        Timed next = new Timed(at, environment, time, false);
        times.merge(
                comparison,
                Optional.of(next),
                (was, now) -> was.map(first -> first.then(next)).or(() -> now));
    }

    /** Adds a result that has no time. */
    void addUntimed(Comparison comparison) {
        times.putIfAbsent(comparison, Optional.empty());
    }

    private void link(String oldBuild, String newBuild) {
        Level old = levels.get(orStandIn(oldBuild));
        if (old != null) {
            standIns.putIfAbsent(
                    newBuild, scales.get(old.reference).getLast().point.build());
        }
    }

    private String orStandIn(String build) {
        return levels.containsKey(build) ? build : standIns.getOrDefault(build, build);
    }

    private void place(String oldBuild, String newBuild, Timed result, double margin) {
        String baseline = orStandIn(oldBuild);
        Level old = levels.computeIfAbsent(baseline, build -> Level.of(build, new Point(build, "", 1)));
        if (!baseline.equals(oldBuild)) {
            doubts.add(new Doubt(Reason.MISSING, oldBuild));
        }
        List<Level> scale = scales.getOrDefault(old.reference, List.of(old));
        old = old.doubtful ? settle(old, scale, margin) : old;
        levels.put(baseline, old);
        if (Math.abs(old.drawn / old.firm - 1) > margin) {
            unclear.putIfAbsent(old.reference, baseline);
        }
        double previous = scale.getLast().firm;
        double expected = previous / old.firm - 1;
        Change time = result.time;
        double ratio = 1 + time.value();
        boolean decided = isDecided(time, margin);
        boolean chance = !decided && (time.pairs().size() == 1 || (time.low() <= expected && expected <= time.high()));
        boolean noise = chance && time.verdict() == BuildVerdict.NO_DIFFERENCE;
        boolean doubtful = chance && !noise;
        double size = Math.abs(time.value());
        boolean large = size > margin || (time.margin() > 0 && size > time.margin());
        List<Double> siblings = ratios.computeIfAbsent(baseline, any -> new ArrayList<>());
        siblings.add(ratio);
        double kept = decided || (large && !noise) ? ratio : supported(siblings, time);
        double firm = doubtful ? previous : old.firm * kept;
        boolean direct = scales.containsKey(old.reference)
                && scale.getLast().point.build().equals(oldBuild);
        // A chain's levels leave its noise out, so that noise is no evidence of one either.
        double searched = old.firm * (direct && !doubtful ? kept : ratio);
        Point point = new Point(newBuild, result.at, old.drawn * ratio);
        add(new Level(old.reference, point, searched, old.drawn * kept, firm, doubtful));
        Baseline from = new Baseline(baseline, old.firm, reaches.getOrDefault(baseline, 0.0));
        Result placed = new Result(newBuild, time, result.environment, from, direct, decided, kept == 1);
        results.computeIfAbsent(old.reference, _ -> new ArrayList<>()).add(placed);
        // Other levels rest on several results, or on none.
        reaches.put(newBuild, kept == ratio && !doubtful ? placed.reach() : 0);
        if (result.contested) {
            doubts.add(new Doubt(Reason.ENVIRONMENT, newBuild));
        }
    }

    /** "No difference" can be a proven change above this margin, if it was saved with a wider one. */
    private static boolean isDecided(Change time, double margin) {
        return time.verdict() == BuildVerdict.NO_DIFFERENCE
                ? Math.abs(time.value()) > margin && (time.low() > 0 || time.high() < 0)
                : time.verdict() == BuildVerdict.SLOWER || time.verdict() == BuildVerdict.FASTER;
    }

    /**
     * Returns the ratio of a result that may be noise: that of its baseline's latest results, as far as its own interval allows.
     * If they are too few to be a level, it is 1.
     */
    private static double supported(List<Double> siblings, Change time) {
        if (siblings.size() < Steps.SHORTEST) {
            return 1;
        }
        double median = Samples.of(siblings.subList(siblings.size() - Steps.SHORTEST, siblings.size()))
                .quantile(0.5);
        return time.pairs().size() == 1 ? median : Math.max(1 + time.low(), Math.min(median, 1 + time.high()));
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
     * Returns the values to search for steps. Doubtful ones leave the last clear value only as far as {@link
     * Steps#SHORTEST} in a row do. The next clear value has no say, or a further slowdown could undo an earlier step.
     */
    private static double[] searched(List<Level> scale) {
        double[] values = scale.stream().mapToDouble(Level::searched).toArray();
        int last = 0;
        for (int next = 1; next <= values.length; next++) {
            if (next == values.length || !scale.get(next).doubtful) {
                double low = values[last];
                double high = values[last];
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

    /** Moves each step back over the doubtful results that are nearer to its new level, unless its own result proves it. */
    private static List<Step> blamed(List<Step> steps, List<Level> scale, List<Result> results) {
        List<Step> moved = new ArrayList<>();
        for (Step step : steps) {
            int earliest = moved.isEmpty() ? 1 : moved.getLast().at() + 1;
            int at = step.at();
            while (at > earliest
                    && !results.get(at).provesStep()
                    && scale.get(at - 1).suggests(step)) {
                at--;
            }
            moved.add(new Step(at, step.before(), step.after()));
        }
        return moved;
    }

    /** Adds a point. Its build stays on its first scale, and a doubtful level replaces no other. */
    private void add(Level level) {
        scales.computeIfAbsent(level.reference, reference -> new ArrayList<>()).add(level);
        String build = level.point.build();
        levels.merge(build, level, (was, now) -> !now.doubtful && was.reference.equals(now.reference) ? now : was);
    }

    @Override
    public List<Curve> curves(String quantity, double scoreMargin) {
        double margin = Series.marginOf(quantity, scoreMargin);
        times.forEach((builds, result) -> result.ifPresentOrElse(
                timed -> place(builds.oldBuild(), builds.newBuild(), timed, margin),
                () -> link(builds.oldBuild(), builds.newBuild())));
        times.forEach((builds, result) -> {
            if (result.isEmpty() && !isOnOneScale(builds)) {
                doubts.add(new Doubt(Reason.MISSING, builds.newBuild()));
            }
        });
        return scales.values().stream()
                .map(scale -> curve(quantity, scale, margin))
                .toList();
    }

    private boolean isOnOneScale(Comparison builds) {
        return levels.containsKey(builds.oldBuild())
                && levels.containsKey(builds.newBuild())
                && levels.get(builds.oldBuild()).reference.equals(levels.get(builds.newBuild()).reference);
    }

    private Curve curve(String quantity, List<Level> scale, double margin) {
        String reference = scale.getFirst().reference;
        double[] firm = scale.stream().mapToDouble(Level::firm).toArray();
        List<Step> steps = blamed(NoisySteps.ofTimes(searched(scale), firm, margin), scale, results.get(reference));
        List<Doubt> own = new ArrayList<>(doubts);
        own.addAll(TimeDoubts.of(results.get(reference), steps, margin));
        if (unclear.containsKey(reference)) {
            own.add(new Doubt(Reason.UNCONFIRMED, unclear.get(reference)));
        }
        // Doubtful results make no step, but they can contradict one.
        double[] values = scale.stream().mapToDouble(Level::searched).toArray();
        if (!StepFit.explains(steps, values, margin)) {
            own.add(new Doubt(Reason.TOO_FEW, ""));
        }
        return new Curve(
                benchmark,
                quantity,
                reference,
                scale.stream().map(Level::point).toList(),
                steps,
                scale.getLast().point.value(),
                own);
    }
}
