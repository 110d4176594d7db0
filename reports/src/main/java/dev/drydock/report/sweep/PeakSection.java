package dev.drydock.report.sweep;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SectionProvider;
import dev.drydock.report.block.Cells;
import dev.drydock.report.block.Tables;
import dev.drydock.report.wording.BottleneckWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.Peak;
import dev.drydock.verdict.SweptAxis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The highest throughput of each curve over the load, with its latency and its bottleneck. */
public final class PeakSection implements SectionProvider {
    public static final String NAME = "peaks";

    /** It comes before Why, together with the figure of the curves. */
    public static final int RANK = 80;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "Highest throughput";
    }

    @Override
    public int rank() {
        return RANK;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        return LoadCurves.of(run).map(curves -> blocks(run, curves)).orElse(List.of());
    }

    private static List<Block> blocks(RunRecord run, LoadCurves curves) {
        SweptAxis axis = curves.axis();
        Measure latency = curves.latency();
        List<Column> columns = List.of(
                Column.text(new AxisLabels(axis).lineHeading(run)),
                Column.number("throughput"),
                Column.number("latency"),
                Column.number(axis.name() + " at peak").ifItFits(),
                Column.text("bottleneck"));
        List<List<Cell>> rows = curves.peaks().stream()
                .sorted(Comparator.comparingDouble(
                        peak -> -peak.throughput().mean().value()))
                .map(peak -> List.of(
                        Cell.of(new AxisLabels(axis).lineName(peak.variant())),
                        throughput(peak),
                        Cells.rounded(peak.variant(), latency.name()),
                        Cell.of(axis.rest().isEmpty() ? "" : axis.written(peak.variant())),
                        Cell.of(BottleneckWords.ofCurve(peak).orElse("–"))))
                .toList();
        List<Block> blocks = new ArrayList<>(List.of(Tables.withoutEmptyColumns(columns, rows)));
        blocks.add(new Block.Note(
                RunOutcome.capital(latency.phrase()) + " is shown for the lightest load that came within "
                        + Math.round(100 * Peak.NEAR) + " % of the peak."
                        + (curves.peaks().stream().anyMatch(PeakSection::mayRise)
                                ? " ≥: the curve did not level off, so the peak may be higher."
                                : "")
                        + (curves.peaks().stream().anyMatch(peak -> peak.shape() == Peak.Shape.FELL)
                                ? " Where the throughput fell again, its peak may lie between two loads."
                                : "")));
        blocks.addAll(Cells.notes(Means.notesOfAll(
                run.withVariants(curves.peaks().stream().map(Peak::variant).toList()), List.of(latency))));
        return blocks;
    }

    private static Cell throughput(Peak peak) {
        Cell cell = Cells.rounded(peak.variant(), Measures.THROUGHPUT);
        return mayRise(peak) ? cell.shownAs("≥ " + cell.text()) : cell;
    }

    private static boolean mayRise(Peak peak) {
        return peak.shape() == Peak.Shape.OPEN || peak.shape() == Peak.Shape.OVERLOADED;
    }
}
