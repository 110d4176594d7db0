package dev.drydock.report.why;

import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Labels;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The columns in which the variants of a sweep show an amount: one for each, or the range if there are many. */
final class VariantCells {
    private static final int MOST_COLUMNS = 4;

    private final RunRecord run;
    private final List<String> labels;
    private final boolean areListed;

    /** @param onPage whether variants are named as in the charts, or briefly for a terminal */
    VariantCells(RunRecord run, boolean onPage) {
        this.run = run;
        List<String> keys = VariantNames.keys(run).stream()
                .filter(key -> values(key).stream().distinct().count() > 1)
                .toList();
        this.labels = onPage
                ? new Labels(run).variants()
                : keys.size() == 1 ? values(keys.getFirst()) : VariantNames.labels(run);
        this.areListed = keys.size() == 1 && labels.size() <= MOST_COLUMNS;
    }

    private List<String> values(String key) {
        return run.variants().stream()
                .map(variant -> VariantNames.shown(variant.settings().getOrDefault(key, "–")))
                .toList();
    }

    List<Column> columns() {
        return areListed
                ? labels.stream().map(Column::numberOf).toList()
                : List.of(
                        Column.number("lowest").ifItFits(),
                        Column.number("highest"),
                        Column.text("highest in").ifItFits());
    }

    /** @param amount is not a number for a variant that has none */
    List<Cell> cells(ToDoubleFunction<VariantRecord> amount, Measure.Unit unit) {
        List<Double> amounts =
                run.variants().stream().map(amount::applyAsDouble).toList();
        if (areListed) {
            return amounts.stream().map(each -> cell(each, unit)).toList();
        }
        List<Double> known = amounts.stream().filter(Double::isFinite).sorted().toList();
        return List.of(
                cell(known.getFirst(), unit),
                cell(known.getLast(), unit),
                Cell.of(labels.get(amounts.indexOf(known.getLast()))));
    }

    static Cell cell(double amount, Measure.Unit unit) {
        return amount == 0 ? Cell.of(0, unit).shownAs("0") : Cell.of(amount, unit);
    }
}
