package dev.drydock.report.why;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The table of how long the operator's completed tasks took, in the trials that kept their timeline. */
final class TaskTable {
    /** More tasks, such as random ones, are easier to read in the timeline. */
    private static final int MOST_ROWS = 4;

    private TaskTable() {}

    static List<Block> of(RunRecord run, VariantCells variants) {
        List<String> tasks = run.variants().stream()
                .flatMap(variant -> times(variant).keySet().stream())
                .distinct()
                .toList();
        if (tasks.isEmpty() || tasks.size() > MOST_ROWS) {
            return List.of();
        }
        boolean single = run.variants().size() == 1;
        List<Column> columns = new ArrayList<>(List.of(Column.text("duration of operator tasks")));
        columns.addAll(single ? List.of(Column.number("mean")) : variants.columns());
        List<List<Cell>> rows = new ArrayList<>();
        for (String task : tasks) {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(task)));
            row.addAll(
                    single
                            ? List.of(VariantCells.cell(mean(run.variants().getFirst(), task), Unit.NANOSECONDS))
                            : variants.cells(variant -> mean(variant, task), Unit.NANOSECONDS));
            rows.add(row);
        }
        return List.of(new Block.Table(columns, rows));
    }

    private static double mean(VariantRecord variant, String task) {
        DoubleSummaryStatistics times = times(variant).get(task);
        return times == null ? Double.NaN : times.getAverage();
    }

    private static Map<String, DoubleSummaryStatistics> times(VariantRecord variant) {
        Map<String, DoubleSummaryStatistics> times = new LinkedHashMap<>();
        for (TrialRecord trial : variant.trials()) {
            TimelineEvent asked = null;
            for (TimelineEvent event : trial.timeline()) {
                if (event.kind() == TimelineEvent.Kind.ASKED) {
                    asked = event;
                } else if (event.kind() == TimelineEvent.Kind.DONE && asked != null) {
                    times.computeIfAbsent(asked.text(), any -> new DoubleSummaryStatistics())
                            .accept((double) (event.timeNanos() - asked.timeNanos()));
                }
            }
        }
        return times;
    }
}
