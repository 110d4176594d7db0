package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Means;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;

/** Section on the startup, availability and updates of workloads: one row each, ordered by startup time. */
public final class WorkloadsSection implements SectionProvider {
    private static final List<Column> COLUMNS = List.of(
            Column.text("workload"),
            Column.number("all serving after"),
            Column.number("mean serving").ifItFits(),
            Column.number("min. serving"),
            Column.number("longest degraded").ifItFits(),
            Column.number("update time"));

    /** Replaces the lowest share of serving replicas, which is only measured once all have served. */
    public static final String NEVER_ALL = "never all";

    @Override
    public String name() {
        return "workloads";
    }

    @Override
    public String title() {
        return "Containers";
    }

    @Override
    public int rank() {
        return 450;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        return ByVariant.of(run, WorkloadsSection::blocks);
    }

    /** Returns true if there is a trial in which the replicas of a workload never served all at once. */
    public static boolean neverAllServed(VariantRecord variant, String workload) {
        return Variants.summary(variant, workload + "." + Measures.DEPLOYED)
                .filter(deployed -> !deployed.censored().isEmpty())
                .isPresent();
    }

    private static List<Block> blocks(VariantRecord variant) {
        List<String> workloads = variant.summary().stream()
                .map(MeasureSummary::measure)
                .filter(measure -> measure.plainName().equals(Measures.SERVING_LEAST))
                .map(Measure::owner)
                .sorted(Comparator.comparingDouble(name -> startedAfter(variant, name)))
                .toList();
        if (workloads.isEmpty()) {
            return List.of();
        }
        boolean updated = workloads.stream()
                .anyMatch(each ->
                        Variants.summary(variant, each + "." + Measures.ROLLOUT).isPresent());
        List<Column> columns = updated ? COLUMNS : COLUMNS.subList(0, COLUMNS.size() - 1);
        return List.of(new Block.Table(
                columns,
                workloads.stream()
                        .map(workload -> row(variant, workload).subList(0, columns.size()))
                        .toList()));
    }

    private static List<Cell> row(VariantRecord variant, String workload) {
        return List.of(
                Cell.of(workload),
                mean(variant, workload, Measures.DEPLOYED, "never"),
                mean(variant, workload, Measures.REPLICAS, "–"),
                neverAllServed(variant, workload)
                        ? Cell.of(NEVER_ALL)
                        : mean(variant, workload, Measures.SERVING_LEAST, "–"),
                mean(variant, workload, Measures.DEGRADED_LONGEST, "–"),
                mean(variant, workload, Measures.ROLLOUT, "–"));
    }

    /** Mean time until all replicas served; workloads that never did come last. */
    private static double startedAfter(VariantRecord variant, String workload) {
        return Variants.summary(variant, workload + "." + Measures.DEPLOYED)
                .map(summary -> summary.mean().value())
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static Cell mean(VariantRecord variant, String workload, String measure, String otherwise) {
        return Variants.summary(variant, workload + "." + measure)
                .map(found ->
                        Cell.of(found.mean().value(), found.measure().unit()).shownAs(Means.value(variant, found)))
                .orElse(Cell.of(otherwise));
    }
}
