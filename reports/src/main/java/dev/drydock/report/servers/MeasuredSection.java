package dev.drydock.report.servers;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.LatencyCheck;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.List;

/** The measured latency of services beside the simulated one. It comes first, because all other results rest on it. */
public final class MeasuredSection implements SectionProvider {
    public static final String NAME = "measured";
    private static final List<String> FIGURES = List.of("p50", "p99", "mean");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "Latency at the measured load: measured / simulated";
    }

    @Override
    public int rank() {
        return 10;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        if (run.measured().isEmpty()) {
            return List.of();
        }
        List<Column> columns = new ArrayList<>(
                List.of(Column.text("service"), Column.number("goodput").ifItFits()));
        FIGURES.forEach(
                name -> columns.add(name.equals("mean") ? Column.number(name).ifItFits() : Column.number(name)));
        return List.of(
                new Block.Table(
                        columns,
                        run.measured().stream().map(MeasuredSection::row).toList()),
                new Block.Note(
                        "Simulated separately: the file with its first policy, and without faults, sweeps or --set."));
    }

    private static List<Cell> row(LatencyCheck check) {
        String lost = check.lost() > 0 ? " (" + Quantities.percent(check.lost()) + " lost)" : "";
        List<Cell> row = new ArrayList<>(
                List.of(Cell.of(check.service() + lost), Cell.of(check.perSecond(), Measure.Unit.PER_SECOND)));
        FIGURES.forEach(name -> row.add(check.figures().stream()
                .filter(figure -> figure.name().equals(name))
                .map(MeasuredSection::cell)
                .findFirst()
                .orElse(Cell.of("–"))));
        return row;
    }

    private static Cell cell(LatencyCheck.Figure figure) {
        Cell cell = Cell.of(Quantities.time(figure.measuredNanos()) + " / "
                + (figure.simulatedNanos() > 0 ? Quantities.time(figure.simulatedNanos()) : "–"));
        return figure.agrees() ? cell : cell.withMark();
    }
}
