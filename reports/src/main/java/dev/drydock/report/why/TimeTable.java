package dev.drydock.report.why;

import dev.drydock.record.Block;
import dev.drydock.record.Cause;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.report.wording.CauseWords;
import java.util.ArrayList;
import java.util.List;

/** The table of where one population's time went. Of a sweep it shows the slowest percent only. */
final class TimeTable {
    private TimeTable() {}

    static Block.Table of(RunRecord run, Times times) {
        boolean single = run.variants().size() == 1;
        VariantCells variants = new VariantCells(run);
        String things = new CauseWords(run).things(times.of());
        List<Column> columns = new ArrayList<>();
        columns.add(Column.text(single ? "time of the " + things : "slowest 1 % of the " + things));
        columns.addAll(single ? List.of(Column.number("median"), Column.number("slowest 1 %")) : variants.columns());
        columns.add(Column.text("key"));
        List<List<Cell>> rows = new ArrayList<>();
        for (Cause part : times.parts()) {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(part.title()).withDetail(part.reason())));
            if (single) {
                TimeSpent time = times.in(run.variants().getFirst()).orElseThrow();
                row.add(VariantCells.cell(time.nanos(part, false), Unit.NANOSECONDS));
                row.add(VariantCells.cell(time.nanos(part, true), Unit.NANOSECONDS));
            } else if (run.variants().stream()
                    .flatMap(variant -> times.in(variant).stream())
                    .allMatch(time -> time.nanos(part, true) == 0)) {
                continue;
            } else {
                row.addAll(variants.cells(
                        variant -> times.in(variant)
                                .map(time -> time.nanos(part, true))
                                .orElse(Double.NaN),
                        Unit.NANOSECONDS));
            }
            row.add(Cell.of(part.key()));
            rows.add(row);
        }
        return new Block.Table(columns, rows);
    }
}
