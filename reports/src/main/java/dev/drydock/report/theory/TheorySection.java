package dev.drydock.report.theory;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.TrialCommand;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.List;

/** Section that compares simulated measures with exact values, for scenarios that queueing theory can solve. */
public final class TheorySection implements SectionProvider {
    @Override
    public String name() {
        return "theory";
    }

    @Override
    public String title() {
        return "Theory";
    }

    @Override
    public int rank() {
        return 900;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        List<Theories.Line> lines = Theories.lines(run);
        if (lines.isEmpty()) {
            return List.of();
        }
        boolean several =
                lines.stream().map(line -> line.known().model()).distinct().count() > 1;
        String found = TrialCommand.isLive(run.command()) ? "measured" : "simulated";
        List<Column> columns = new ArrayList<>(
                List.of(Column.text("measure"), Column.number(found), Column.number("exact"), Column.number("z")));
        if (several) {
            columns.add(Column.text("model").ifItFits());
        }
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Table(
                columns,
                lines.stream().map(line -> row(line).subList(0, columns.size())).toList()));
        blocks.add(new Block.Note("z is the " + found
                + " mean minus the exact value, in standard errors. It is between -2" + " and 2 in 95 % of cases."));
        blocks.add(new Block.Note("Queueing models used: " + Theories.models(run) + "."));
        Theories.notes(run).forEach(note -> blocks.add(new Block.Note(note)));
        blocks.add(new Block.More(lines.stream()
                .map(line -> "Source for " + line.known().model() + ": "
                        + line.known().source())
                .distinct()
                .<Block>map(Block.Note::new)
                .toList()));
        return blocks;
    }

    private static List<Cell> row(Theories.Line line) {
        Measure.Unit unit = line.measure().unit();
        Cell z = line.known()
                .z()
                .map(score -> Cell.of(score, Measure.Unit.COUNT))
                .orElse(Cell.of(""));
        return List.of(
                Cell.of((line.variant().isEmpty() ? "" : line.variant() + ": ")
                                + line.measure().title())
                        .withDetail(line.measure().name()),
                Cell.of(line.simulated().value(), unit).shownAs(Quantities.value(line.simulated(), unit)),
                Cell.of(line.known().exact(), unit).shownAs(line.exact()),
                line.known().contradicts() ? z.shownAs("! " + line.z()).withMark() : z.shownAs(line.z()),
                Cell.of(line.known().model()));
    }
}
