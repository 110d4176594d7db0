package dev.drydock.report.servers;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Startup, availability and updates of workloads, for a terminal: one line each, ordered by startup time. */
public final class WorkloadsText {
    private static final List<String> COLUMNS =
            List.of("containers", "all serving after", "replicas", "min. serving", "longest degraded", "update time");

    /** Columns omitted on narrow terminals: the mean number of replicas, and the time with too few. */
    private static final List<Integer> SPARE = List.of(2, 4);

    /** Replaces the lowest share of serving replicas, which is only measured once all have served. */
    public static final String NEVER_ALL = "never all";

    private WorkloadsText() {}

    /** Returns true if there is a trial in which the replicas of a workload never served all at once. */
    public static boolean neverAllServed(VariantRecord variant, String workload) {
        return Variants.summary(variant, workload + "." + Measures.DEPLOYED)
                .filter(deployed -> !deployed.censored().isEmpty())
                .isPresent();
    }

    /** Returns a table that ends with an empty line; empty if there are no containers. */
    public static String render(VariantRecord variant, TextStyle style) {
        List<String> workloads = variant.summary().stream()
                .map(MeasureSummary::measure)
                .filter(measure -> measure.plainName().equals(Measures.SERVING_LEAST))
                .map(Measure::owner)
                .sorted(Comparator.comparingDouble(name -> startedAfter(variant, name)))
                .toList();
        if (workloads.isEmpty()) {
            return "";
        }
        boolean updated = workloads.stream()
                .anyMatch(each ->
                        Variants.summary(variant, each + "." + Measures.ROLLOUT).isPresent());
        List<String> columns = updated ? COLUMNS : COLUMNS.subList(0, COLUMNS.size() - 1);
        TextTable table = new TextTable();
        table.add(columns.stream().map(style::faintCell).toList());
        for (String workload : workloads) {
            List<Cell> row = new ArrayList<>(List.of(style.cell(workload)));
            row.add(mean(variant, workload, Measures.DEPLOYED, "never", style));
            row.add(mean(variant, workload, Measures.REPLICAS, "–", style));
            row.add(
                    neverAllServed(variant, workload)
                            ? Cell.of(NEVER_ALL)
                            : mean(variant, workload, Measures.SERVING_LEAST, "–", style));
            row.add(mean(variant, workload, Measures.DEGRADED_LONGEST, "–", style));
            if (updated) {
                row.add(mean(variant, workload, Measures.ROLLOUT, "–", style));
            }
            table.add(row);
        }
        table.fit(style.width(), SPARE);
        return table.render() + "\n";
    }

    /** Mean time until all replicas served; workloads that never did come last. */
    private static double startedAfter(VariantRecord variant, String workload) {
        return Variants.summary(variant, workload + "." + Measures.DEPLOYED)
                .map(summary -> summary.mean().value())
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static Cell mean(
            VariantRecord variant, String workload, String measure, String otherwise, TextStyle style) {
        Optional<MeasureSummary> summary = Variants.summary(variant, workload + "." + measure);
        return Cell.of(
                style.shown(summary.map(found -> Means.value(variant, found)).orElse(otherwise)));
    }
}
