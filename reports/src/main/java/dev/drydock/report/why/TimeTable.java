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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The table of where one population's time went. Of a sweep it shows the slowest percent only, with a row for each key of a part. */
final class TimeTable {
    private TimeTable() {}

    static Block.Table of(RunRecord run, Times times) {
        boolean single = run.variants().size() == 1;
        VariantCells variants = new VariantCells(run);
        String things = new CauseWords(run).things(times.of());
        List<Column> columns = new ArrayList<>();
        columns.add(Column.text(single ? "time of the " + things : "slowest 1 % of the " + things));
        boolean hasMean = single
                && times.in(run.variants().getFirst())
                        .orElseThrow()
                        .largest()
                        .meanNanos()
                        .isPresent();
        if (hasMean) {
            columns.add(Column.number("mean").ifItFits());
        }
        columns.addAll(single ? List.of(Column.number("median"), Column.number("slowest 1 %")) : variants.columns());
        columns.add(Column.text("key"));
        List<List<Cell>> rows = new ArrayList<>();
        List<Cause> parts = single
                ? times.parts()
                : times.parts().stream()
                        .flatMap(part -> byKey(run, times, part))
                        .toList();
        for (Cause part : parts) {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(part.title()).withDetail(part.reason())));
            if (single) {
                TimeSpent time = times.in(run.variants().getFirst()).orElseThrow();
                if (hasMean) {
                    row.add(VariantCells.cell(time.nanos(part, TimeSpent.Band.ALL), Unit.NANOSECONDS));
                }
                row.add(VariantCells.cell(time.nanos(part, false), Unit.NANOSECONDS));
                row.add(VariantCells.cell(time.nanos(part, true), Unit.NANOSECONDS));
            } else {
                row.addAll(variants.cells(
                        variant -> times.in(variant)
                                .map(time -> hasKey(time, part) ? time.nanos(part, true) : 0)
                                .orElse(Double.NaN),
                        Unit.NANOSECONDS));
            }
            row.add(Cell.of(part.keyInWords()));
            rows.add(row);
        }
        return new Block.Table(columns, rows);
    }

    /** Returns a part once for each of its keys, as the variant whose slowest percent spent most on it has it. */
    private static Stream<Cause> byKey(RunRecord run, Times times, Cause cause) {
        Map<String, Cause> byKey = new LinkedHashMap<>();
        run.variants().stream()
                .flatMap(variant -> times.in(variant).stream())
                .flatMap(time -> time.parts().stream())
                .filter(part -> part.cause().name().equals(cause.name()) && part.slowestNanos() != 0)
                .sorted(Comparator.comparingDouble(part -> -part.slowestNanos()))
                .forEach(part -> byKey.putIfAbsent(part.cause().keyInWords(), part.cause()));
        return byKey.values().stream();
    }

    private static boolean hasKey(TimeSpent time, Cause cause) {
        return time.parts().stream()
                .map(TimeSpent.Part::cause)
                .anyMatch(own ->
                        own.name().equals(cause.name()) && own.keyInWords().equals(cause.keyInWords()));
    }
}
