package dev.drydock.report.sweep;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.report.wording.ShownMeasures;
import dev.drydock.verdict.Harmless;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The measures that reports put first. If a run is about a curve, they include the mean latency, and outages only if there
 * are faults or the scenario asks for them. For any other run they are those of {@link Variants}.
 */
public final class SweepMeasures {
    private static final List<String> OF_FAULTS =
            List.of(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.LEADERLESS_LONGEST, Measures.LEADERLESS_MEAN);

    private SweepMeasures() {}

    /** Returns the measures that answer the scenario's question, the best first. */
    public static List<Measure> answers(RunRecord run) {
        List<Measure> usual = ShownMeasures.answers(run);
        return SweptAxis.main(run).isEmpty() ? usual : faultsLast(run, usual);
    }

    /** Returns the measures of a table with a row or a column for each variant. */
    public static List<Measure> headlines(RunRecord run) {
        return adapted(run, ShownMeasures.headlines(run));
    }

    /** Returns the measures that get a matrix each. */
    public static List<Measure> inMatrices(RunRecord run) {
        return adapted(run, ShownMeasures.matrixMeasures(run));
    }

    /** Returns the measures that are compared or named, and then the first few. */
    private static List<Measure> leading(RunRecord run) {
        return Stream.of(compared(run), ShownMeasures.named(run).stream(), first(run))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Returns the measures whose figures are files. The latency of a group's load curves comes first. */
    static List<Measure> inFiles(RunRecord run) {
        return Stream.concat(LoadCurves.of(run).map(LoadCurves::latency).stream(), leading(run).stream())
                .distinct()
                .toList();
    }

    private static List<Measure> adapted(RunRecord run, List<Measure> usual) {
        // Without faults, a table of load curves adds only the tail and the losses.
        boolean calm =
                !hasFaults(run) && Harmless.isCalm(run) && LoadCurves.of(run).isPresent();
        List<Measure> expected = ShownMeasures.expected(run);
        Stream<Measure> others = faultsLast(run, usual).stream()
                .filter(measure -> !calm
                        || expected.contains(measure)
                        || measure.is(Traits.Kind.LOSS)
                        || measure.name().equals(Measures.OVERLOADED)
                        || measure.name().endsWith(".p99"));
        return SweptAxis.main(run).isEmpty()
                ? usual
                : Stream.concat(leading(run).stream(), others).distinct().toList();
    }

    static Stream<Measure> compared(RunRecord run) {
        return run.comparing() == null
                ? Stream.empty()
                : named(run, run.comparing().measure());
    }

    /** Returns the best answer, the mean latency and the throughput. */
    private static Stream<Measure> first(RunRecord run) {
        List<Measure> answers = faultsLast(run, ShownMeasures.answers(run));
        Stream<Measure> mean = answers.stream()
                .filter(measure -> measure.is(Traits.Kind.LATENCY))
                .limit(1)
                .flatMap(latency -> named(run, latency.name().replaceFirst("\\.(p\\d+|max)\\b", ".mean")));
        Stream<Measure> throughput = SweptAxis.of(run).stream().anyMatch(SweptAxis::isLoad)
                ? Stream.of(Measures.GOODPUT, Measures.THROUGHPUT).flatMap(name -> named(run, name))
                : Stream.empty();
        return Stream.of(answers.stream().limit(1), mean, throughput).flatMap(each -> each);
    }

    private static Stream<Measure> named(RunRecord run, String name) {
        return Variants.measures(run).stream().filter(measure -> measure.name().equals(name));
    }

    static boolean hasFaults(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .anyMatch(trial -> !trial.faults().isEmpty());
    }

    private static List<Measure> faultsLast(RunRecord run, List<Measure> measures) {
        boolean faults = hasFaults(run);
        List<Measure> expected = ShownMeasures.expected(run);
        return measures.stream()
                .sorted(Comparator.comparing(measure -> !faults
                        && OF_FAULTS.contains(measure.name())
                        && !run.answer().contains(measure.name())
                        && !expected.contains(measure)))
                .toList();
    }
}
