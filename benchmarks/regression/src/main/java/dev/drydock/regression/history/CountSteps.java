package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Finds the steps of a count. Each result is judged once, in its own units, against the result before it and against the
 * current level. The answer is firm only if both agree with each other, with the forks, and with the result's own
 * comparison. A {@link NoisyCount} gets other steps, and no firm answer.
 */
final class CountSteps {
    /** Scaling by less than this share of a tolerance makes no step. */
    private static final double LITTLE = 0.1;

    private final List<CountLevel> scale;

    /** With values on the scale. */
    private final List<Step> steps = new ArrayList<>();

    private final List<Doubt> doubts = new ArrayList<>();

    /** The index of the latest step. */
    private int since;

    /** The index of the most exact count since then. */
    private int level;

    CountSteps(List<CountLevel> scale) {
        this.scale = scale;
        for (int at = 1; at < scale.size(); at++) {
            judge(at);
        }
        NoisyCount.steps(scale, steps).ifPresent(clear -> {
            steps.clear();
            steps.addAll(clear);
            doubts.clear();
            doubts.add(new Doubt(Reason.NOISY, ""));
        });
    }

    /** Returns the steps, each in the units of its first result. */
    List<Step> steps() {
        return steps.stream()
                .map(step -> new Step(
                        step.at(),
                        scale.get(step.at()).counted(step.before()),
                        scale.get(step.at()).counted(step.after())))
                .toList();
    }

    List<Doubt> doubts() {
        return doubts;
    }

    private void judge(int at) {
        CountLevel next = scale.get(at);
        List<Integer> differing = Stream.of(at - 1, level)
                .filter(earlier -> differs(earlier, next, next.value()) && (earlier == at - 1 || !isRepeated(next)))
                .toList();
        Optional<Integer> from =
                differing.stream().filter(earlier -> forksAllow(earlier, next)).findFirst();
        if (from.filter(earlier -> earlier != at - 1).isPresent() && wasTolerated(next)) {
            doubts.add(new Doubt(Reason.CREEP, next.point().build()));
            level = at;
            return;
        }
        doubt(at, from, !differing.isEmpty())
                .ifPresent(reason -> doubts.add(new Doubt(reason, next.point().build())));
        if (from.isPresent()) {
            steps.add(new Step(at, scale.get(from.get()).value(), next.value()));
            since = at;
        }
        if (from.isPresent() || next.tolerance() < scale.get(level).tolerance()) {
            level = at;
        }
    }

    /** Returns true if an earlier level differs from a value of the scale, as a result would have counted them. */
    private boolean differs(int earlier, CountLevel result, double value) {
        return CountLevel.isStep(
                result.counted(scale.get(earlier).value()), result.counted(value), tolerance(earlier, result));
    }

    /** Returns true if a result's baseline had already left the level, within a wider tolerance. That is not this build's change. */
    private boolean wasTolerated(CountLevel next) {
        return next.baseline() >= since && differs(level, next, next.scaling().scaled());
    }

    /** Returns true if a result has the count of the current level, so that only the noise between them has moved it. */
    private boolean isRepeated(CountLevel next) {
        CountLevel current = scale.get(level);
        return next.result().isLike(current.result())
                && !CountLevel.isStep(current.count().after(), next.count().after(), tolerance(level, next));
    }

    private double tolerance(int earlier, CountLevel later) {
        return earlier == later.baseline()
                ? later.tolerance()
                : Math.max(scale.get(earlier).tolerance(), later.tolerance());
    }

    /** A comparison with a build of the current level knows more than the few forks that were saved. */
    private boolean forksAllow(int index, CountLevel later) {
        CountLevel earlier = scale.get(index);
        if ((later.result().hasChanged() && later.baseline() >= since)
                || !later.result().isUnder(earlier.result())
                || !(isVague(earlier.count()) || isVague(later.count()))) {
            return true;
        }
        Count change = new Count(
                earlier.count().after(),
                later.count().after(),
                earlier.count().mean() || later.count().mean());
        return CountLevel.isStep(change.before(), change.after(), Math.min(earlier.tolerance(), later.tolerance()))
                && new ComparedForks(ComparedForks.of(earlier.count()), ComparedForks.of(later.count())).show(change);
    }

    private static boolean isVague(Count count) {
        return count.chance() || !count.forks().isEmpty();
    }

    /**
     * @param from the index from which the result at the other one is a step
     * @param suggested whether its value alone would be a step
     */
    private Optional<Reason> doubt(int at, Optional<Integer> from, boolean suggested) {
        CountLevel next = scale.get(at);
        boolean listed = from.isPresent();
        if (listed && from.get() != at - 1) {
            return Optional.of(Reason.GRADUAL);
        }
        if (dependsOnEnvironment(at, listed)) {
            return Optional.of(Reason.ENVIRONMENT);
        }
        boolean atBaseline = !differs(level, next, next.scaling().scaled());
        boolean sameBuild =
                next.point().build().equals(scale.get(at - 1).point().build());
        return next.count().chance()
                        || suggested != listed
                        || (atBaseline && next.result().hasChanged() != listed)
                        || (listed && sameBuild)
                        || mayBeLuck(at, listed)
                ? Optional.of(Reason.UNCONFIRMED)
                : Optional.empty();
    }

    /** Returns true if the answer rests on counts from two environments, as when the previous build was not measured again. */
    private boolean dependsOnEnvironment(int at, boolean listed) {
        CountLevel previous = scale.get(at - 1);
        CountLevel next = scale.get(at);
        boolean direct = next.baseline() == at - 1;
        if (listed && !next.result().isUnder(previous.result())) {
            return !(direct && next.result().timed());
        }
        if (direct
                || (!listed
                        && next.baseline() == previous.baseline()
                        && !previous.result().hasChanged())) {
            return false;
        }
        // Even a little scaling may have carried a change over its tolerance.
        double tolerance = tolerance(at - 1, next) * (listed ? LITTLE : 1);
        return DoubleStream.of(next.scaling().scaled(), previous.value())
                .anyMatch(value -> CountLevel.isStep(previous.counted(value), next.counted(value), tolerance));
    }

    /** Returns true if two neighbours differ, and all forks of either may have been unusual. */
    private boolean mayBeLuck(int at, boolean listed) {
        CountLevel previous = scale.get(at - 1);
        CountLevel next = scale.get(at);
        return (previous.result().few() || next.result().few())
                && (listed || (next.result().isUnder(previous.result()) && !agree(at - 1, at + 1)))
                && !(agree(at - ComparedForks.FEWEST, at) && agree(at, at + ComparedForks.FEWEST));
    }

    /** Returns true if there are results in a range of indices, and all have the same count. */
    private boolean agree(int from, int until) {
        return from >= 0
                && until <= scale.size()
                && scale.subList(from, until).stream()
                        .noneMatch(each -> CountLevel.isStep(
                                scale.get(from).count().after(), each.count().after(), each.tolerance()));
    }
}
