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
import java.util.List;
import java.util.stream.Stream;

/** The table of where one population's time went. Of a sweep it shows the slowest percent only. */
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
        for (Cause part : times.parts()) {
            if (!single && amongSlowest(run, times, part).findAny().isEmpty()) {
                continue;
            }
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
                                .map(time -> time.nanos(part, true))
                                .orElse(Double.NaN),
                        Unit.NANOSECONDS));
            }
            row.add(Cell.of(single ? part.keyInWords() : keys(run, times, part)));
            rows.add(row);
        }
        return new Block.Table(columns, rows);
    }

    /** Returns a part as each variant has it whose slowest percent spent time on it, the most first. */
    private static Stream<Cause> amongSlowest(RunRecord run, Times times, Cause cause) {
        return run.variants().stream()
                .flatMap(variant -> times.in(variant).stream())
                .flatMap(time -> time.parts().stream())
                .filter(part -> part.cause().name().equals(cause.name()) && part.slowestNanos() != 0)
                .sorted(Comparator.comparingDouble(part -> -part.slowestNanos()))
                .map(TimeSpent.Part::cause);
    }

    private static String keys(RunRecord run, Times times, Cause part) {
        return String.join(
                ", ",
                amongSlowest(run, times, part)
                        .map(Cause::keyInWords)
                        .filter(key -> !key.isEmpty())
                        .distinct()
                        .toList());
    }
}
