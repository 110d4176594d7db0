package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.decision.Series;
import dev.drydock.regression.history.Doubt.Reason;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sorts the times of a benchmark into {@link TimeScale}s. An older build that was not measured itself starts a new scale,
 * unless a result without a time links it to one. That scale then goes on from its latest level, and is unsettled.
 *
 * <p>Each comparison has one time: its last clear result, or else its last, in the place of its first.
 */
final class TimeLevels implements Levels {

    private final Benchmark benchmark;
    private final Map<Comparison, Optional<Timed>> times = new TreeMap<>(Comparison.ORDER);
    private final Set<TimeScale> scales = new LinkedHashSet<>();
    private final Map<String, Place> places = new HashMap<>();

    /** For each build without a time, the build whose level it is assumed to have. */
    private final Map<String, String> standIns = new HashMap<>();

    /** Those that concern every scale. */
    private final Set<Doubt> doubts = new LinkedHashSet<>();

    /** A build stays on its first scale, and a doubtful level replaces no other. */
    private record Place(TimeScale scale, int index) {

        Place then(Place next) {
            return scale.equals(next.scale) && !scale.isDoubtful(next.index) ? next : this;
        }
    }

    /** @param contested whether it has replaced a result from another environment that contradicts it */
    private record Timed(String at, Environment environment, Change time, boolean contested) {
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
    void add(Comparison comparison, String at, Environment environment, Change time) {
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

    @Override
    public List<Curve> curves(String quantity, double scoreMargin) {
        double margin = Series.marginOf(quantity, scoreMargin);
        dropRepeatedPoints();
        for (List<Comparison> ofBuild : byPlace()) {
            for (Comparison builds : newestBaselineFirst(ofBuild)) {
                times.get(builds).ifPresentOrElse(timed -> place(builds, timed, margin), () -> link(builds));
            }
        }
        times.forEach((builds, result) -> {
            if (result.isEmpty() && !isOnOneScale(builds)) {
                doubts.add(new Doubt(Reason.MISSING, builds.newBuild()));
            }
        });
        return scales.stream()
                .map(scale -> scale.curve(benchmark, quantity).with(List.copyOf(doubts)))
                .toList();
    }

    /** A build that is also compared with itself would have its one time twice, and so confirm it. */
    private void dropRepeatedPoints() {
        Set<Integer> timed = times.keySet().stream()
                .filter(each -> !each.isWithItself() && times.get(each).isPresent())
                .map(Comparison::place)
                .collect(Collectors.toSet());
        times.keySet().removeIf(each -> each.isWithItself() && timed.contains(each.place()));
    }

    private Collection<List<Comparison>> byPlace() {
        return times.keySet().stream()
                .collect(Collectors.groupingBy(Comparison::place, TreeMap::new, Collectors.toList()))
                .values();
    }

    /**
     * Orders the comparisons of one build, whichever job finished first. That with its parent can prove a step, so it must follow the
     * parent. That with the oldest baseline has what a chain took for noise, so later builds must start from it.
     */
    private List<Comparison> newestBaselineFirst(List<Comparison> ofBuild) {
        Comparator<Comparison> byBaseline = Comparator.comparing(
                builds -> places.get(orStandIn(builds.oldBuild())),
                Comparator.nullsFirst(Comparator.comparingInt(Place::index)));
        return ofBuild.stream().sorted(byBaseline.reversed()).toList();
    }

    private void place(Comparison builds, Timed result, double margin) {
        String baseline = orStandIn(builds.oldBuild());
        Place old =
                places.computeIfAbsent(baseline, build -> new Place(new TimeScale(build, margin), TimeScale.REFERENCE));
        if (!baseline.equals(builds.oldBuild())) {
            doubts.add(new Doubt(Reason.MISSING, builds.oldBuild()));
        }
        scales.add(old.scale);
        old.scale.add(old.index, builds, result.at, result.environment, result.time);
        places.merge(builds.newBuild(), new Place(old.scale, old.scale.last()), Place::then);
        if (result.contested) {
            doubts.add(new Doubt(Reason.ENVIRONMENT, builds.newBuild()));
        }
    }

    private void link(Comparison builds) {
        Place old = places.get(orStandIn(builds.oldBuild()));
        if (old != null) {
            standIns.putIfAbsent(builds.newBuild(), old.scale.build(old.scale.last()));
        }
    }

    private String orStandIn(String build) {
        return places.containsKey(build) ? build : standIns.getOrDefault(build, build);
    }

    private boolean isOnOneScale(Comparison builds) {
        return places.containsKey(builds.oldBuild())
                && places.containsKey(builds.newBuild())
                && places.get(builds.oldBuild()).scale.equals(places.get(builds.newBuild()).scale);
    }
}
