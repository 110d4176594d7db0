package dev.drydock.report.matrix;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Means;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Tables of a run that sweeps two settings, for a terminal. */
public final class MatrixText {
    private static final int NARROWEST = 16;

    private final RunRecord run;
    private final Matrix matrix;
    private final TextStyle style;

    public MatrixText(RunRecord run, Matrix matrix, TextStyle style) {
        this.run = run;
        this.matrix = matrix;
        this.style = style;
    }

    /** Returns the tables, which end with an empty line. */
    public String render() {
        if (Recovery.appliesTo(run)) {
            return liveness();
        }
        StringBuilder text = new StringBuilder();
        for (FailedCheck check : FailedCheck.of(run)) {
            text.append(table(check.title(), variant -> result(check, variant)));
        }
        for (Measure measure : SweepMeasures.inMatrices(run)) {
            text.append(table(
                    measure.title(), variant -> value(measure, run.variants().get(variant))));
        }
        Means.notesOfAll(run, SweepMeasures.inMatrices(run))
                .forEach(note -> text.append(style.faint(TextStyle.wrap(style.shown(note), style.width() - 2, "  ")))
                        .append("\n\n"));
        return text.toString();
    }

    private Optional<Cell> result(FailedCheck check, int variant) {
        return check.cell(run, variant)
                .map(cell ->
                        new Cell(style.sign(cell.status()) + " " + cell.text(), text -> style.of(cell.status(), text)));
    }

    private Optional<Cell> value(Measure measure, VariantRecord variant) {
        return Variants.summary(variant, measure.name()).map(summary -> style.cell(Means.value(variant, summary)));
    }

    /** Columns that do not fit beside the others are continued below. */
    private String table(String title, IntFunction<Optional<Cell>> cell) {
        List<Cell> heading = new ArrayList<>(List.of(style.faintCell(matrix.rowKey() + " \\ " + matrix.columnKey())));
        matrix.columns().forEach(column -> heading.add(style.faintCell(column)));
        List<List<Cell>> rows = new ArrayList<>(List.of(heading));
        for (int row = 0; row < matrix.rows().size(); row++) {
            List<Cell> cells = new ArrayList<>(List.of(style.cell(matrix.rows().get(row))));
            for (int variant : matrix.cells().get(row)) {
                cells.add(cell.apply(variant).orElseGet(() -> style.cell("–")));
            }
            rows.add(cells);
        }
        StringBuilder text = new StringBuilder(style.bold(style.shown(title)) + "\n");
        for (int from = 1, until; from < heading.size(); from = until) {
            until = from + 1;
            while (until < heading.size() && part(rows, from, until + 1).length() <= style.width()) {
                until++;
            }
            text.append(part(rows, from, until).render()).append('\n');
        }
        return text.toString();
    }

    private static TextTable part(List<List<Cell>> rows, int from, int until) {
        TextTable table = new TextTable();
        rows.forEach(row -> table.add(Stream.concat(Stream.of(row.getFirst()), row.subList(from, until).stream())
                .toList()));
        return table;
    }

    /** Table of sentences, with columns as wide as the line allows and wrapped text. */
    private String liveness() {
        int names = Math.max(
                matrix.rowKey().length(),
                matrix.rows().stream().mapToInt(String::length).max().orElse(0));
        int width =
                Math.max(NARROWEST, (style.width() - names) / matrix.columns().size() - 3);
        StringBuilder text = new StringBuilder();
        lines(text, names, width, matrix.rowKey(), matrix.columns(), style::faint);
        for (int row = 0; row < matrix.rows().size(); row++) {
            List<String> cells = new ArrayList<>();
            for (int variant : matrix.cells().get(row)) {
                cells.add(Liveness.of(run, run.variants().get(variant)).text());
            }
            text.append('\n');
            lines(text, names, width, matrix.rows().get(row), cells, UnaryOperator.identity());
        }
        return text.append('\n').toString();
    }

    private void lines(
            StringBuilder text, int names, int width, String name, List<String> cells, UnaryOperator<String> paint) {
        List<List<String>> broken = cells.stream()
                .map(cell ->
                        TextStyle.wrap(style.shown(cell), width, "").lines().toList())
                .toList();
        int height = broken.stream().mapToInt(List::size).max().orElse(0);
        for (int line = 0; line < height; line++) {
            StringBuilder one = new StringBuilder(padded(line == 0 ? style.shown(name) : "", names));
            for (List<String> cell : broken) {
                one.append("   ").append(padded(line < cell.size() ? cell.get(line) : "", width));
            }
            text.append(paint.apply(one.toString().stripTrailing())).append('\n');
        }
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.codePointCount(0, text.length())));
    }
}
