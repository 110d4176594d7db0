package dev.drydock.report.why;

import dev.drydock.record.Block;
import dev.drydock.record.Cause;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimeSpent;
import dev.drydock.report.block.Tables;
import dev.drydock.report.wording.CauseWords;
import dev.drydock.verdict.MeasureOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The table of where one population's time went. Of a sweep it shows the mean or the median if that is asked for, or else the slowest percent. */
final class TimeTable {
    private TimeTable() {}

    static Block.Table of(RunRecord run, VariantCells variants, Times times) {
        boolean single = run.variants().size() == 1;
        String things = new CauseWords(run).things(times.of());
        List<Column> columns = new ArrayList<>();
        TimeSpent.Band band = band(run, times);
        String which = switch (band) {
            case ALL -> "mean latency";
            case MEDIAN -> "median latency";
            default -> "slowest 1 %";
        };
        columns.add(Column.text((single ? "latency" : which) + " of " + things));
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
        columns.add(Column.text("setting"));
        List<List<Cell>> rows = new ArrayList<>();
        for (Cause part : times.parts()) {
            if (!single && inBand(run, times, part, band).findAny().isEmpty()) {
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
                                .map(time -> time.nanos(part, band))
                                .orElse(Double.NaN),
                        Unit.NANOSECONDS));
            }
            row.add(Cell.of(single ? part.keyInWords() : keys(run, times, part, band)));
            rows.add(row);
        }
        return Tables.withoutEmptyColumns(columns, rows);
    }

    private static TimeSpent.Band band(RunRecord run, Times times) {
        return MeasureOrder.of(run, MeasureOrder.Reason.NAMED, MeasureOrder.Reason.EXPECTED).stream()
                .findFirst()
                .flatMap(asked -> run.variants().stream()
                        .flatMap(variant -> times.in(variant).stream())
                        .findFirst()
                        .map(time -> time.band(asked)))
                .filter(band -> band == TimeSpent.Band.ALL || band == TimeSpent.Band.MEDIAN)
                .orElse(TimeSpent.Band.SLOWEST);
    }

    /** Returns a part as each variant has it whose requests in a band spent time on it, the most first. */
    private static Stream<Cause> inBand(RunRecord run, Times times, Cause cause, TimeSpent.Band band) {
        return run.variants().stream()
                .flatMap(variant -> times.in(variant).stream())
                .flatMap(time -> time.parts().stream())
                .filter(part -> part.cause().name().equals(cause.name()) && part.nanos(band) != 0)
                .sorted(Comparator.comparingDouble(part -> -part.nanos(band)))
                .map(TimeSpent.Part::cause);
    }

    private static String keys(RunRecord run, Times times, Cause part, TimeSpent.Band band) {
        return String.join(
                ", ",
                inBand(run, times, part, band)
                        .map(Cause::keyInWords)
                        .filter(key -> !key.isEmpty())
                        .distinct()
                        .toList());
    }
}
