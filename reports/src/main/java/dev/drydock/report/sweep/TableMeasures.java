package dev.drydock.report.sweep;

import dev.drydock.record.Block;
import dev.drydock.record.Circumstance;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.report.wording.ShownMeasures;
import dev.drydock.report.wording.Titles;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measures of a table, in order: those that the run compares or names, what its swept keys are about, and the others.
 *
 * @param zeros those that were 0 in every trial, which get no row or column
 */
public record TableMeasures(List<Measure> shown, List<Measure> zeros) {
    /** The measure that a key is about, if its path has one of these parts, which blanks separate. */
    private record Subject(String measure, String parts) {}

    private static final List<Subject> SUBJECTS = List.of(
            new Subject(Measures.REPLICAS, "autoscale"),
            new Subject(Measures.THROTTLED, "cpuLimit"),
            new Subject(Measures.CPU_WAIT, "cpuShares idleCpu"),
            new Subject(Measures.ROLLOUT, "update"),
            new Subject(Measures.SERVING_LEAST, "update"),
            new Subject("probes.restarts", "liveness startup"),
            new Subject(Measures.EXTRA_ATTEMPTS, "retries hedge"),
            new Subject(Measures.BREAKER_OPENINGS, "breaker"),
            new Subject(Measures.EJECTIONS, "health"),
            new Subject(Measures.TIMED_OUT, "timeout deadline"),
            new Subject("discovery.deadListed", "discovery"),
            new Subject("connections.open", "connections"),
            new Subject(Measures.CROSSED, "zones"),
            new Subject(QueueMeasures.BUSY, "consumers prefetch"),
            new Subject("pause.total", "assignor"),
            new Subject(Measures.SNAPSHOTS_TAKEN, "snapshotEvery"));

    private static final List<String> LOSSES = List.of(Measures.ERRORS, Measures.UNFINISHED, Measures.LOST_OPERATIONS);

    /** Returns those of the main table. */
    public static TableMeasures of(RunRecord run) {
        return of(run, SweepMeasures.headlines(run).stream());
    }

    /** Returns those that get a matrix each. */
    public static TableMeasures inMatrices(RunRecord run) {
        return of(run, SweepMeasures.inMatrices(run).stream());
    }

    /** Returns the few that the question is about, the losses, and then the other key figures. */
    public static TableMeasures inQuestion(RunRecord run) {
        List<Measure> answers = SweepMeasures.answers(run);
        List<Measure> headlines = SweepMeasures.headlines(run);
        return of(
                run,
                Stream.of(
                                ShownMeasures.expected(run).stream(),
                                answers.stream().limit(1),
                                headlines.stream().filter(measure -> LOSSES.contains(measure.name())),
                                answers.stream(),
                                // The sign beside the latencies says that.
                                headlines.stream()
                                        .filter(measure -> !measure.name().equals(Measures.OVERLOADED)))
                        .flatMap(each -> each));
    }

    private static TableMeasures of(RunRecord run, Stream<Measure> usual) {
        List<Measure> measures = Variants.measures(run);
        Optional<Measure> compared = measures.stream()
                .filter(measure -> run.comparing() != null
                        && measure.name().equals(run.comparing().measure()))
                .findFirst();
        // Figures of the first service would suggest that the policy of another one changes nothing.
        Optional<Measure> ofReal =
                compared.filter(any -> Circumstance.CURRENT_POLICY.of(run).isPresent());
        Stream<Measure> own = usual.flatMap(each -> ofReal.isEmpty()
                        || !each.owner().isEmpty()
                ? Stream.of(each)
                : measures.stream()
                        .filter(other -> other.name().equals(ofReal.get().sibling(each.name()))));
        Stream<Measure> swept = VariantNames.keys(run).stream()
                .flatMap(key -> subjects(key, measures))
                .filter(measure -> !isZero(run, measure));
        List<Measure> all = Stream.of(compared.stream(), ShownMeasures.named(run).stream(), swept, own)
                .flatMap(each -> each)
                .distinct()
                .toList();
        return new TableMeasures(
                all.stream().filter(measure -> !isZero(run, measure)).toList(),
                all.stream()
                        .filter(measure -> isZero(run, measure) && !hidesLosses(run, measure))
                        .toList());
    }

    /** Lost values have no stable latency and do not count as stale, so beside them a 0 would look better than it is. */
    private static boolean hidesLosses(RunRecord run, Measure measure) {
        return (measure.name().startsWith(WorkloadMeasures.STABLE_LATENCY)
                        || measure.name().equals(WorkloadMeasures.STALE_VALUES))
                && run.variants().stream()
                        .flatMap(variant -> Variants.summary(variant, WorkloadMeasures.LOST_VALUES).stream())
                        .anyMatch(summary -> summary.max() > 0);
    }

    /** Prefers the measure of the service or workload that the path names to that of the first service. */
    private static Stream<Measure> subjects(String key, List<Measure> measures) {
        List<String> path = List.of(key.split("\\."));
        return SUBJECTS.stream()
                .filter(subject -> Stream.of(subject.parts().split(" ")).anyMatch(path::contains))
                .flatMap(subject -> {
                    List<Measure> alike = measures.stream()
                            .filter(measure -> measure.plainName().equals(subject.measure()))
                            .toList();
                    return Stream.concat(
                                    alike.stream()
                                            .filter(measure -> key.contains("." + measure.owner() + "."))
                                            .sorted(Comparator.comparingInt(
                                                    measure -> -measure.owner().length())),
                                    alike.stream()
                                            .filter(measure -> measure.owner().isEmpty() || alike.size() == 1))
                            .limit(1);
                });
    }

    private static boolean isZero(RunRecord run, Measure measure) {
        return run.variants().stream()
                .flatMap(variant -> Variants.summary(variant, measure.name()).stream())
                .allMatch(summary -> summary.max() == 0 && !summary.hasLowerBounds());
    }

    /** Returns the note that names the zeros, if there are any. */
    public List<Block> note() {
        String titles = zeros.stream()
                .map(zero -> zero.is(Traits.Kind.INDICATOR) ? zero.phrase() : Titles.lower(zero.title()))
                .collect(Collectors.joining("; "));
        return zeros.isEmpty() ? List.of() : List.of(new Block.Note("Always 0: " + titles + "."));
    }
}
