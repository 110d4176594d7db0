package dev.drydock.regression.history;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;

/** Checks the steps of a time against what each result knows by itself. A search sees only their values. */
final class TimeDoubts {
    /** The search allows for the noise that results share. An interval above this many times the narrowest nearby has more. */
    private static final double VAGUE = 1.5;

    private TimeDoubts() {}

    /**
     * The older build of a result.
     *
     * @param at the index of the result that gave it its level, or {@link TimeScale#REFERENCE}
     * @param drawn the value from which the points of later builds start
     * @param level the same without the doubtful changes before it
     * @param reach the share by which its level may be wrong, because it rests on one result
     */
    record Baseline(String build, int at, double drawn, double level, double reach) {}

    /**
     * A result on a scale.
     *
     * @param baseline its older build
     * @param direct whether that is the build of the previous result
     * @param decided whether it proves that its builds differ
     * @param dropped whether later results take its change for noise
     */
    record Result(
            String build,
            Change time,
            Environment environment,
            Baseline baseline,
            boolean direct,
            boolean decided,
            boolean dropped) {
        /** Returns true if it proves a change at this very build. */
        boolean provesStep() {
            return direct && decided;
        }

        private double level() {
            return baseline.level * (1 + time.value());
        }

        /** Returns half of its interval, as a share of its time. */
        double reach() {
            return time.pairs().size() == 1
                    ? Double.POSITIVE_INFINITY
                    : (time.high() - time.low()) / 2 / (1 + time.value());
        }

        /** Returns true if it rules out a change above its own margin, or above this one. */
        private boolean isWithin(double margin) {
            return time.verdict() == BuildVerdict.NO_DIFFERENCE
                    || (time.pairs().size() != 1 && Math.max(-time.low(), time.high()) <= margin);
        }

        /** Returns true if it is vague, and a level is within its interval. */
        private boolean mayBeAt(double level, double narrowest) {
            double change = level / baseline.level - 1;
            return (direct || reach() > VAGUE * narrowest)
                    && (time.pairs().size() == 1 || (time.low() <= change && change <= time.high()));
        }
    }

    static List<Doubt> of(List<Result> results, List<Step> steps, double margin) {
        List<Doubt> doubts = new ArrayList<>(aboutUnlistedChanges(results, steps, margin));
        double[] logs =
                results.stream().mapToDouble(Result::level).map(FastMath::log).toArray();
        for (Step step : steps) {
            Optional<Doubt> doubt = results.get(step.at()).provesStep() ? Optional.empty() : about(step, results);
            doubt.or(() -> aboutSize(step, results, logs, margin)).ifPresent(doubts::add);
        }
        doubts.addAll(aboutBaselines(results, margin));
        doubts.addAll(aboutDroppedChanges(results, steps, margin));
        return doubts;
    }

    /** Checks that a step lies between any two builds of the curve that a result has told apart. */
    private static List<Doubt> aboutUnlistedChanges(List<Result> results, List<Step> steps, double margin) {
        NavigableMap<Integer, Step> listed = new TreeMap<>();
        steps.forEach(step -> listed.put(step.at(), step));
        List<Doubt> doubts = new ArrayList<>();
        Result first = results.getFirst();
        // The first result cannot be a step, although in a chain its change is that of one build.
        if (results.size() > 1 && results.get(1).direct && !first.dropped && Math.abs(first.time.value()) > margin) {
            doubts.add(new Doubt(Reason.UNLISTED, first.build));
        }
        Set<Integer> named = new HashSet<>();
        for (int at = 1; at < results.size(); at++) {
            Result result = results.get(at);
            // The reference may have a point too, from a comparison with itself.
            int from = result.direct && result.baseline.at == TimeScale.REFERENCE ? at - 1 : result.baseline.at;
            if (result.decided && from != TimeScale.REFERENCE) {
                double change = result.time.value();
                Collection<Step> between = listed.subMap(from, false, at, true).values();
                boolean unlisted = between.isEmpty()
                        ? Math.abs(change) > margin
                        : between.stream().allMatch(step -> step.change() * change < 0);
                if (unlisted && named.add(from)) {
                    doubts.add(new Doubt(Reason.UNLISTED, result.build));
                }
            }
        }
        return doubts;
    }

    /** Checks the changes that were taken for noise or are too small for a step, and on which later results or the latest level rest. */
    private static List<Doubt> aboutDroppedChanges(List<Result> results, List<Step> steps, double margin) {
        int[] baselines =
                results.stream().mapToInt(result -> result.baseline.at).toArray();
        Set<Integer> used = IntStream.of(baselines).boxed().collect(Collectors.toSet());
        Set<Integer> listed = steps.stream().map(Step::at).collect(Collectors.toSet());
        Stream<Doubt> unconfirmed = IntStream.range(0, results.size())
                .filter(at -> used.contains(at) || (at == results.size() - 1 && results.get(at).direct))
                .mapToObj(results::get)
                .filter(result -> result.dropped && !result.isWithin(margin))
                .map(result -> new Doubt(Reason.UNCONFIRMED, result.build));
        IntPredicate addsUp = at -> {
            Result result = results.get(at);
            return (result.direct || used.contains(at))
                    && (result.dropped || (Math.abs(result.time.value()) <= margin && !listed.contains(at)));
        };
        Stream<Doubt> creeping = Chains.of(baselines, addsUp).stream()
                .flatMap(chain -> Creep.in(
                                chain.stream().map(at -> results.get(at).time).toList(), margin)
                        .stream()
                        .map(chain::get))
                .distinct()
                .sorted()
                .map(at -> new Doubt(Reason.CREEP, results.get(at).build));
        return Stream.concat(unconfirmed, creeping).toList();
    }

    /**
     * Checks each move to another baseline, whether or not it makes a step. All later levels rest on that build's one result, which
     * must stand out neither from its neighbours, nor where its environment does.
     */
    private static List<Doubt> aboutBaselines(List<Result> results, double margin) {
        List<Doubt> doubts = new ArrayList<>();
        for (int at = 1; at < results.size(); at++) {
            Result result = results.get(at);
            int place = result.baseline.at;
            if (place == TimeScale.REFERENCE || result.baseline.build.equals(results.get(at - 1).baseline.build)) {
                continue;
            }
            Result baseline = results.get(place);
            // The build before is the one to compare it with, unless its own result has done that.
            Result other = results.get(!result.direct ? at - 1 : baseline.direct ? place : Math.max(0, place - 1));
            if (!baseline.environment.equals(other.environment)
                    && Math.abs(baseline.level() / other.level() - 1) > margin) {
                doubts.add(new Doubt(Reason.ENVIRONMENT, result.direct ? baseline.build : result.build));
            } else if (!result.direct && restsOnOutlier(place, results, margin)) {
                doubts.add(new Doubt(Reason.UNCONFIRMED, baseline.build));
            }
        }
        return doubts;
    }

    /** Returns true if a result, or one of the nearest from which it has its level, is an outlier. */
    private static boolean restsOnOutlier(int at, List<Result> results, double margin) {
        return IntStream.iterate(at, each -> each != TimeScale.REFERENCE, each -> results.get(each).baseline.at)
                .limit(Steps.SHORTEST)
                .anyMatch(each -> isOutlier(each, results, margin));
    }

    /**
     * Returns true if a result is beyond both of its neighbours by a margin. Those that take their level from it are none, and a vague
     * one gives way to the next.
     */
    private static boolean isOutlier(int at, List<Result> results, double margin) {
        double widest = Math.max(margin, VAGUE * results.get(at).reach());
        Comparator<Integer> preferred = Comparator.comparing(
                        (Integer each) -> results.get(each).reach() > widest)
                .thenComparingInt(each -> Math.abs(each - at));
        Optional<Integer> earlier =
                IntStream.range(Math.max(0, at - NoisySteps.RECENT), at).boxed().min(preferred);
        int later = IntStream.range(at + 1, Math.min(results.size(), at + 1 + NoisySteps.RECENT))
                .filter(each -> results.get(each).baseline.at < at)
                .boxed()
                .min(preferred)
                .orElse(at);
        double own = results.get(at).level();
        double next = results.get(later).level();
        // A distant result may follow a step, so it alone does not contradict the first. The reference must do so too.
        double previous = earlier.map(each -> results.get(each).level()).orElse(later == 1 ? next : 1);
        return own > Math.max(previous, next) * (1 + margin) || own * (1 + margin) < Math.min(previous, next);
    }

    /**
     * Checks a step against the change between its two builds. Its levels may include changes that were too small for their own.
     *
     * @param logs of all levels
     */
    private static Optional<Doubt> aboutSize(Step step, List<Result> results, double[] logs, double margin) {
        int at = step.at();
        Result first = results.get(at);
        double own = FastMath.log1p(first.time.value());
        double noise = first.reach();
        if (!first.direct) {
            own = logs[at] - logs[at - 1];
            double move = Steps.usualMove(
                    logs, Math.max(0, at - NoisySteps.RECENT), Math.min(logs.length, at + NoisySteps.RECENT));
            noise = Math.max(noise + results.get(at - 1).reach(), Steps.QUIET * move);
        }
        double least = first.time.margin() > 0 ? Math.min(margin, first.time.margin()) : margin;
        return Math.abs(FastMath.log1p(step.change()) - own) > Math.max(noise, FastMath.log1p(least) / 2)
                ? Optional.of(new Doubt(Reason.MIXED, first.build))
                : Optional.empty();
    }

    /** Checks a step that no comparison of its two builds proves. */
    private static Optional<Doubt> about(Step step, List<Result> results) {
        int at = step.at();
        Result first = results.get(at);
        Result previous = results.get(at - 1);
        int from = Math.max(0, at - Steps.SHORTEST);
        int until = Math.min(results.size(), at + Steps.SHORTEST);
        // Each of its two results must have the other level confirmed in its own environment.
        boolean confirmed = IntStream.range(from, at).anyMatch(before -> areLinkedAlike(before, at, results))
                && IntStream.range(at, until).anyMatch(after -> areLinkedAlike(at - 1, after, results));
        if (!first.direct && !confirmed) {
            return Optional.of(new Doubt(Reason.ENVIRONMENT, first.build));
        }
        List<Result> near = results.subList(from, until);
        double narrowest = near.stream().mapToDouble(Result::reach).min().orElseThrow();
        List<Baseline> baselines = near.stream().map(Result::baseline).toList();
        boolean relinked = baselines.stream().map(Baseline::build).distinct().count() > 1
                && baselines.stream().anyMatch(baseline -> baseline.reach >= Math.abs(step.change()));
        if (relinked || first.mayBeAt(step.before(), narrowest)) {
            return Optional.of(new Doubt(Reason.UNCONFIRMED, first.build));
        }
        // Another result may have compared its build with the one before.
        String before = results.subList(from, at).reversed().stream()
                .map(Result::build)
                .filter(build -> !build.equals(first.build))
                .findFirst()
                .orElse("");
        boolean denied = near.stream()
                .filter(result -> result.build.equals(first.build) && result.baseline.build.equals(before))
                .anyMatch(result -> result.time.verdict() != BuildVerdict.UNCLEAR
                        && !(result.decided && result.time.value() * step.change() > 0));
        return !first.direct && (denied || previous.mayBeAt(step.after(), narrowest))
                ? Optional.of(new Doubt(Reason.GRADUAL, first.build))
                : Optional.empty();
    }

    /** Returns true if all comparisons that lead from one result's level to another's, through their baselines, have one environment. */
    private static boolean areLinkedAlike(int earlier, int later, List<Result> results) {
        Environment environment = results.get(later).environment;
        int low = earlier;
        int high = later;
        while (low != high && results.get(high).environment.equals(environment)) {
            int baseline = results.get(high).baseline.at;
            high = Math.max(low, baseline);
            low = Math.min(low, baseline);
        }
        return low == high;
    }
}
