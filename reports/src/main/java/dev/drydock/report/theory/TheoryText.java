package dev.drydock.report.theory;

import dev.drydock.record.RunRecord;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.text.TextTable;
import dev.drydock.report.text.TextTable.Cell;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Comparison of simulated measures with exact values, for a terminal. */
public final class TheoryText {
    /** Approximate width of the columns other than the name. */
    private static final int OTHER_COLUMNS = 36;

    private TheoryText() {}

    /** Returns the table and its notes; empty if there is no exact solution. */
    public static String render(RunRecord run, TextStyle style) {
        List<Theories.Line> lines = Theories.lines(run);
        if (lines.isEmpty()) {
            return "";
        }
        TextTable table = new TextTable();
        table.add(Stream.of("Theory", "simulated", "exact", "z")
                .map(style::faintCell)
                .toList());
        for (Theories.Line line : lines) {
            String of = line.variant().isEmpty() ? "" : line.variant() + ": ";
            boolean far = line.known().contradicts();
            table.add(List.of(
                    Cell.of(style.shown(
                            Variants.shortened(of + line.measure().title(), style.width() - OTHER_COLUMNS))),
                    Cell.of(style.shown(
                            Quantities.value(line.simulated(), line.measure().unit()))),
                    style.cell(line.exact()),
                    new Cell(style.shown(far ? "! " + line.z() : line.z()), far ? style::bold : style::faint)));
        }
        StringBuilder text = new StringBuilder(table.render());
        List<String> notes = new ArrayList<>(List.of("Models: " + Theories.models(run) + "."));
        notes.addAll(Theories.notes(run));
        notes.forEach(note -> text.append(TextStyle.wrap(style.shown(note), style.width() - 2, "  "))
                .append('\n'));
        return text.append('\n').toString();
    }
}
