package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The curves of one benchmark, and whether they can be trusted together.
 *
 * @param curves first the times, then the counts by name
 * @param perEvent true if its times are those of one event, because the number of events differs between builds
 * @param unchecked the quantities besides the score that no result has measured
 */
public record BenchmarkHistory(Benchmark benchmark, List<Curve> curves, boolean perEvent, List<String> unchecked) {

    public BenchmarkHistory {
        curves = List.copyOf(curves);
        unchecked = List.copyOf(unchecked);
    }

    /** Returns it with doubts about the whole benchmark, which the first curve gets. */
    BenchmarkHistory with(List<Doubt> doubts) {
        List<Curve> all = Stream.concat(
                        curves.stream().limit(1).map(first -> first.with(doubts)),
                        curves.stream().skip(1))
                .toList();
        return new BenchmarkHistory(benchmark, all, perEvent, unchecked);
    }

    /** Returns true if both have their steps at the same builds, and in the same direction. */
    boolean blamesLike(BenchmarkHistory other) {
        return blamed().equals(other.blamed());
    }

    private List<?> blamed() {
        return curves.stream()
                .flatMap(curve -> curve.steps().stream()
                        .map(step ->
                                List.of(curve.quantity(), curve.since(step).build(), step.after() > step.before())))
                .toList();
    }

    /** Returns the date of its last step; empty if it has none. */
    public String newestStep() {
        return curves.stream()
                .flatMap(curve ->
                        curve.steps().stream().map(step -> curve.since(step).at()))
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    /** Curve to draw if there is space for only one: the last time that is long enough for a step, or else a count. */
    public Curve main() {
        return curves.stream()
                .filter(Curve::isTime)
                .max(Comparator.comparingInt(
                                (Curve curve) -> Math.min(curve.points().size(), 2 * Steps.SHORTEST))
                        .thenComparing(curve -> curve.points().getLast().at()))
                .orElse(curves.getFirst());
    }

    public boolean hasSteps() {
        return curves.stream().anyMatch(curve -> !curve.steps().isEmpty());
    }

    /** Returns true if its times are too few or too noisy to show every step. */
    public boolean needsMoreTimes() {
        return curves.stream()
                        .flatMap(curve -> curve.doubts().stream())
                        .anyMatch(doubt -> doubt.reason() == Reason.TOO_FEW)
                || !main().isTime()
                || (!hasSteps() && hasShortTimes());
    }

    /** Returns true if it has times, but not enough for any step. */
    public boolean hasShortTimes() {
        return main().isTime()
                && curves.stream()
                        .filter(Curve::isTime)
                        .allMatch(curve ->
                                curve.steps().isEmpty() && curve.points().size() < 2 * Steps.SHORTEST);
    }

    /** Returns true if its steps may be wrong or incomplete. */
    public boolean hasTooFew() {
        return needsMoreTimes() || curves.stream().anyMatch(Curve::unsettled);
    }
}
