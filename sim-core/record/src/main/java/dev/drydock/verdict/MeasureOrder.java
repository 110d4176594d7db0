package dev.drydock.verdict;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Comparing;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantNames;
import dev.drydock.record.course.QueueMeasures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the measures that matter in a run by the {@link Reason} why they do. Answers, tables, matrices, figures and live
 * runs all take theirs from here.
 */
public final class MeasureOrder {
    /** Why a measure matters, the strongest reason first. */
    public enum Reason {
        COMPARED,
        /** The scenario has it under {@code answer}. */
        NAMED,
        /** A swept key is about it. */
        SWEPT,
        EXPECTED,
        /** It answers runs that ask for nothing. */
        USUAL,
        KEY_FIGURE
    }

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
    private static final List<String> OF_FAULTS =
            List.of(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.LEADERLESS_LONGEST, Measures.LEADERLESS_MEAN);
    private static final int MAX_MATRICES = 4;

    /** Measures of an answer about a single variant, unless the scenario names them. */
    private static final int USUALLY_STATED = 2;

    private MeasureOrder() {}

    /** Returns the measures that matter for one of these reasons, and that some trial has. */
    public static List<Measure> of(RunRecord run, Reason... reasons) {
        return measured(run, names(run, reasons));
    }

    /** Returns their names, with those of checks and of measures that no trial has. */
    public static Stream<String> names(RunRecord run, Reason... reasons) {
        return Stream.of(reasons).sorted().flatMap(reason -> switch (reason) {
            case COMPARED -> Stream.ofNullable(run.comparing()).map(Comparing::measure);
            case NAMED -> run.answer().stream();
            case SWEPT ->
                VariantNames.keys(run).stream()
                        .flatMap(key -> subjects(key, Variants.measures(run)))
                        .filter(measure -> !isZero(run, measure))
                        .map(Measure::name);
            case EXPECTED ->
                run.variants().stream()
                        .flatMap(variant -> variant.expectations().stream())
                        .flatMap(expectation -> Stream.ofNullable(expectation.grounds()))
                        .map(of ->
                                of.bound() == null ? of.measure() : of.bound().measure());
            case USUAL -> new UsualMeasures(run).answers().map(Measure::name);
            case KEY_FIGURE -> new UsualMeasures(run).keyFigures().map(Measure::name);
        });
    }

    /** Returns those that the user chose. */
    public static List<Measure> asked(RunRecord run) {
        return of(run, Reason.COMPARED, Reason.NAMED, Reason.EXPECTED);
    }

    /** Returns the bounded measures that any point of a search has. */
    public static List<Measure> searched(RunRecord run) {
        return Variants.measures(run).stream()
                .filter(measure -> run.search().measures().contains(measure.name()))
                .toList();
    }

    /** Returns those that can answer the scenario's question, the best first. */
    public static List<Measure> answers(RunRecord run) {
        List<Measure> answers = of(run, Reason.NAMED, Reason.EXPECTED, Reason.USUAL);
        return SweptAxis.main(run).isEmpty() ? answers : faultsLast(run, answers);
    }

    /** Returns the few that a run is about; its variants must all have begun. */
    public static List<Measure> stated(RunRecord run) {
        if (run.comparing() != null || !run.answer().isEmpty()) {
            return of(run, run.comparing() != null ? Reason.COMPARED : Reason.NAMED);
        }
        List<Measure> expected = of(run, Reason.EXPECTED);
        // Such a latency may be mostly Drydock's own delay.
        boolean ofApparatus = run.variants().stream().anyMatch(Delay::includesOwn);
        return answers(run).stream()
                .limit(run.variants().size() > 1 || expected.size() == 1 ? 1 : USUALLY_STATED)
                .filter(measure -> !ofApparatus || !measure.is(Traits.Kind.LATENCY) || expected.contains(measure))
                .toList();
    }

    /** Returns those of the scenario, the key figures, and the shares of requests that any of them leaves out. */
    public static List<Measure> headlines(RunRecord run) {
        return withLeftOut(run, of(run, Reason.NAMED, Reason.EXPECTED, Reason.KEY_FIGURE));
    }

    /** Returns the headlines for showing all variants side by side. */
    public static List<Measure> acrossVariants(RunRecord run) {
        return alongCurves(run, headlines(run));
    }

    /** Returns those of a short table: the few that the question is about, the losses, and then the other headlines. */
    public static List<Measure> inQuestion(RunRecord run) {
        List<Measure> answers = answers(run);
        List<Measure> headlines = acrossVariants(run);
        return joined(
                of(run, Reason.EXPECTED).stream(),
                answers.stream().limit(1),
                headlines.stream().filter(measure -> LOSSES.contains(measure.name())),
                answers.stream(),
                // The sign beside the latencies says that.
                headlines.stream().filter(measure -> !measure.name().equals(Measures.OVERLOADED)));
    }

    /** Returns those that get a matrix each. */
    public static List<Measure> inMatrices(RunRecord run) {
        Stream<Measure> usual = of(run, Reason.USUAL).stream().filter(new UsualMeasures(run)::comparesVariants);
        List<Measure> all = joined(asked(run).stream(), usual);
        return alongCurves(run, withLeftOut(run, all.subList(0, Math.min(MAX_MATRICES, all.size()))));
    }

    /** Returns those whose figures are files. The latency of a group's load curves comes first. */
    public static List<Measure> inFiles(RunRecord run) {
        return joined(LoadCurves.of(run).map(LoadCurves::latency).stream(), ofCurves(run).stream());
    }

    /** Returns those that every table begins with, followed by some others. */
    public static List<Measure> inTable(RunRecord run, List<Measure> others) {
        // Figures of the first service would suggest that the policy of another one changes nothing.
        Optional<Measure> ofReal = Circumstance.CURRENT_POLICY
                .of(run)
                .flatMap(any -> of(run, Reason.COMPARED).stream().findFirst());
        Stream<String> own = others.stream()
                .map(each -> ofReal.isPresent() && each.owner().isEmpty()
                        ? ofReal.get().sibling(each.name())
                        : each.name());
        return measured(run, Stream.concat(names(run, Reason.COMPARED, Reason.NAMED, Reason.SWEPT), own));
    }

    /** Returns true if a measure was exactly 0 in every trial. */
    public static boolean isZero(RunRecord run, Measure measure) {
        return Variants.summaries(run, measure.name()).allMatch(each -> each.max() == 0 && !each.hasLowerBounds());
    }

    /** Returns the losses of a single variant if they are many, or else the first that is stated, those that are 0 last. */
    static List<Measure> mostTelling(RunRecord run) {
        Optional<Measure> lost = LeftOut.lost(run.variants().getFirst())
                .filter(out -> run.variants().size() == 1 && out.share() > LeftOut.MANY)
                .map(out -> out.summary().measure());
        // The outage of a group says more, and its cause has the losses.
        return Stream.concat(
                        lost.filter(any -> Variants.isOfServices(run)).stream(),
                        stated(run).stream()
                                .sorted(Comparator.comparing(measure -> Variants.summary(
                                                run.variants().getFirst(), measure.name())
                                        .filter(each -> each.max() > 0)
                                        .isEmpty())))
                .limit(lost.isPresent() && new UsualMeasures(run).usersHadOutage() ? 2 : 1)
                .toList();
    }

    private static List<Measure> alongCurves(RunRecord run, List<Measure> usual) {
        if (SweptAxis.main(run).isEmpty()) {
            return usual;
        }
        // Without faults, a table of load curves adds only the tail and the losses.
        boolean calm = !Harmless.hasFaults(run)
                && Harmless.isCalm(run)
                && LoadCurves.of(run).isPresent();
        List<Measure> expected = of(run, Reason.EXPECTED);
        Stream<Measure> others = faultsLast(run, usual).stream()
                .filter(measure -> !calm
                        || expected.contains(measure)
                        || measure.is(Traits.Kind.LOSS)
                        || measure.name().equals(Measures.OVERLOADED)
                        || measure.name().endsWith(".p99"));
        return joined(ofCurves(run).stream(), others);
    }

    /** Returns those that are compared or named, the best answer, the mean latency, and along a load the throughput. */
    private static List<Measure> ofCurves(RunRecord run) {
        List<Measure> answers = faultsLast(run, answers(run));
        Stream<String> mean = answers.stream()
                .filter(measure -> measure.is(Traits.Kind.LATENCY))
                .limit(1)
                .map(latency -> latency.name().replaceFirst("\\.(p\\d+|max)\\b", ".mean"));
        boolean ofLoad = SweptAxis.of(run).stream().anyMatch(SweptAxis::isLoad);
        Stream<String> rates = ofLoad ? Stream.of(Measures.GOODPUT, Measures.THROUGHPUT) : Stream.empty();
        return joined(
                of(run, Reason.COMPARED, Reason.NAMED).stream(),
                answers.stream().limit(1),
                measured(run, Stream.concat(mean, rates)).stream());
    }

    /** Without faults, outages come last unless the scenario asks for them. */
    private static List<Measure> faultsLast(RunRecord run, List<Measure> measures) {
        List<String> last = Harmless.hasFaults(run) ? List.of() : OF_FAULTS;
        List<Measure> asked = of(run, Reason.NAMED, Reason.EXPECTED);
        return joined(
                measures.stream().filter(each -> !last.contains(each.name()) || asked.contains(each)),
                measures.stream());
    }

    private static List<Measure> withLeftOut(RunRecord run, List<Measure> shown) {
        Stream<LeftOut> leftOut = shown.stream()
                .flatMap(measure -> run.variants().stream()
                        .filter(variant ->
                                Variants.summary(variant, measure.name()).isPresent())
                        .flatMap(variant -> LeftOut.of(measure, variant).stream()));
        return joined(shown.stream(), leftOut.map(out -> out.summary().measure()));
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

    private static List<Measure> measured(RunRecord run, Stream<String> names) {
        return joined(names.distinct().flatMap(name -> Variants.measure(run, name).stream()));
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    private static List<Measure> joined(Stream<Measure>... parts) {
        return Stream.of(parts).flatMap(each -> each).distinct().toList();
    }
}
