package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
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
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The times of a benchmark as multiples of one build's time. A build's level is that of its baseline times the measured change,
 * unless that is small, and noise could add up in a chain. A result that cannot tell its build from the previous one is doubtful,
 * and the search for steps believes the last clear one instead, unless {@link Steps#SHORTEST} results in a row support it.
 */
final class TimeScale {

    /** The index of the reference, which has no point. */
    static final int REFERENCE = -1;

    private final String reference;
    private final double margin;
    private final List<Level> levels = new ArrayList<>();

    /** The indices of the doubtful levels that have served as a baseline. */
    private final Set<Integer> settled = new HashSet<>();

    /** The ratios of the latest results, as far back as they have one baseline. */
    private final List<Double> siblings = new ArrayList<>();

    /**
     * A result and its place.
     *
     * @param searched the point's value without the doubtful changes of its baselines
     * @param asBaseline what later results start from
     */
    private record Level(Result result, Point point, double searched, Baseline asBaseline, boolean doubtful) {

        private double firm() {
            return asBaseline.level();
        }

        private boolean suggests(Step step) {
            return doubtful && Math.abs(searched - step.after()) < Math.abs(searched - step.before());
        }
    }

    /** @param margin smaller steps are ignored */
    TimeScale(String reference, double margin) {
        this.reference = reference;
        this.margin = margin;
    }

    /** Returns the index of the last point. */
    int last() {
        return levels.size() - 1;
    }

    String build(int at) {
        return at == REFERENCE ? reference : levels.get(at).point.build();
    }

    boolean isDoubtful(int at) {
        return levels.get(at).doubtful;
    }

    /** Adds a point, whose baseline has the level at an index. */
    void add(int from, Comparison builds, String at, Environment environment, Change time) {
        if (from != REFERENCE && isDoubtful(from) && settled.add(from)) {
            settle(from);
        }
        Baseline old = baseline(from);
        double previous = baseline(last()).level();
        double ratio = 1 + time.value();
        boolean direct = !levels.isEmpty() && BuildNames.haveSameCode(build(last()), builds.oldBuild());
        if (!levels.isEmpty() && !levels.getLast().result.baseline().build().equals(old.build())) {
            siblings.clear();
        }
        siblings.add(ratio);
        double expected = previous / old.level() - 1;
        Evidence evidence = evidence(time, expected);
        boolean doubtful = evidence == Evidence.DOUBTFUL;
        // A comparison with itself says nothing about a build's level.
        double kept = BuildNames.haveSameCode(builds.newBuild(), old.build())
                ? 1
                : believed(time, evidence, direct ? 0 : expected);
        // A chain's levels leave its noise out, so that noise is no evidence of one either.
        double searched = old.level() * (direct && !doubtful ? kept : ratio);
        Result result =
                new Result(builds.newBuild(), time, environment, old, direct, evidence == Evidence.DECIDED, kept == 1);
        // Other levels rest on several results, or on none.
        double reach = kept == ratio && !doubtful ? result.reach() : 0;
        Baseline own = new Baseline(
                result.build(), levels.size(), old.drawn() * kept, doubtful ? previous : old.level() * kept, reach);
        levels.add(new Level(result, new Point(result.build(), at, old.drawn() * ratio), searched, own, doubtful));
    }

    /** What a result says about its build. */
    private enum Evidence {
        /** It differs from its baseline. */
        DECIDED,
        /** It differs from the previous build. */
        MOVED,
        /** It may be at the previous build's level, and is within its margin of its baseline. */
        NOISE,
        /** It may be at the previous build's level, or far from it. */
        DOUBTFUL
    }

    /** @param expected the change that it would have at the previous build's level */
    private Evidence evidence(Change time, double expected) {
        if (isDecided(time, margin)) {
            return Evidence.DECIDED;
        }
        if (time.pairs().size() == 1 || (time.low() <= expected && expected <= time.high())) {
            return time.verdict() == BuildVerdict.NO_DIFFERENCE ? Evidence.NOISE : Evidence.DOUBTFUL;
        }
        return Evidence.MOVED;
    }

    /**
     * Returns the ratio to its baseline from which later results start.
     *
     * @param offset of the previous build from that baseline
     */
    private double believed(Change time, Evidence evidence, double offset) {
        double ratio = 1 + time.value();
        double size = Math.abs(time.value());
        boolean large = size > margin || (time.margin() > 0 && size > time.margin());
        if (evidence == Evidence.DECIDED || (large && evidence != Evidence.NOISE)) {
            return ratio;
        }
        // Once the curve has left a baseline's level, "no difference" is no reason to go back to exactly that.
        return supported(time).orElse(offset != 0 && evidence == Evidence.MOVED ? ratio : 1 + offset);
    }

    private Baseline baseline(int at) {
        return at == REFERENCE ? new Baseline(reference, REFERENCE, 1, 1, 0) : levels.get(at).asBaseline;
    }

    /** "No difference" can be a proven change above this margin, if it was saved with a wider one. */
    private static boolean isDecided(Change time, double margin) {
        return time.verdict() == BuildVerdict.NO_DIFFERENCE
                ? Math.abs(time.value()) > margin && (time.low() > 0 || time.high() < 0)
                : time.verdict() == BuildVerdict.SLOWER || time.verdict() == BuildVerdict.FASTER;
    }

    /**
     * Returns the ratio of a result that may be noise: that of its baseline's latest results, as far as its own interval allows.
     * If they are too few to be a level, it is empty.
     */
    private OptionalDouble supported(Change time) {
        if (siblings.size() < Steps.SHORTEST) {
            return OptionalDouble.empty();
        }
        double median = Samples.of(siblings.subList(siblings.size() - Steps.SHORTEST, siblings.size()))
                .quantile(0.5);
        return OptionalDouble.of(
                time.pairs().size() == 1 ? median : Math.max(1 + time.low(), Math.min(median, 1 + time.high())));
    }

    /** Moves a doubtful level into the range of the results around it, before any other result depends on it. */
    private void settle(int at) {
        Level old = levels.get(at);
        int until = Math.min(at + Steps.SHORTEST, levels.size());
        var range = levels.subList(Math.max(0, until - Steps.SHORTEST), until).stream()
                .collect(Collectors.summarizingDouble(Level::searched));
        double nearest = Math.clamp(old.firm(), range.getMin(), range.getMax());
        if (until >= Steps.SHORTEST && Math.abs(nearest / old.firm() - 1) > margin) {
            Baseline moved = new Baseline(old.point.build(), at, old.asBaseline.drawn(), nearest, 0);
            levels.set(at, new Level(old.result, old.point, old.searched, moved, true));
        }
    }

    /**
     * Returns the values to search for steps. Doubtful ones leave the last clear value only as far as {@link
     * Steps#SHORTEST} in a row do. The next clear value has no say, or a further slowdown could undo an earlier step.
     */
    private double[] searched() {
        double[] values = levels.stream().mapToDouble(Level::searched).toArray();
        int last = 0;
        for (int next = 1; next <= values.length; next++) {
            if (next == values.length || !levels.get(next).doubtful) {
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
    private List<Step> blamed(List<Step> steps) {
        List<Step> moved = new ArrayList<>();
        for (Step step : steps) {
            int earliest = moved.isEmpty() ? 1 : moved.getLast().at() + 1;
            int at = step.at();
            while (at > earliest
                    && !levels.get(at).result.provesStep()
                    && levels.get(at - 1).suggests(step)) {
                at--;
            }
            moved.add(new Step(at, step.before(), step.after()));
        }
        return moved;
    }

    Curve curve(Benchmark benchmark, String quantity) {
        double[] firm = levels.stream().mapToDouble(Level::firm).toArray();
        List<Step> steps = blamed(NoisySteps.ofTimes(searched(), firm, margin));
        List<Result> results = levels.stream().map(Level::result).toList();
        List<Doubt> doubts = new ArrayList<>(TimeDoubts.of(results, steps, margin));
        // The plot has a doubtful change that the search leaves out.
        results.stream()
                .map(Result::baseline)
                .filter(baseline -> Math.abs(baseline.drawn() / baseline.level() - 1) > margin)
                .findFirst()
                .ifPresent(baseline -> doubts.add(new Doubt(Reason.UNCONFIRMED, baseline.build())));
        // Doubtful results make no step, but they can contradict one.
        if (!StepFit.explains(
                steps, levels.stream().mapToDouble(Level::searched).toArray(), margin)) {
            doubts.add(new Doubt(Reason.TOO_FEW, ""));
        }
        List<Point> points = levels.stream().map(Level::point).toList();
        return new Curve(
                benchmark, quantity, reference, points, steps, points.getLast().value(), doubts);
    }
}
