package dev.drydock.report.matrix;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.Cells;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.sweep.TableMeasures;
import dev.drydock.report.wording.Means;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.SweepMatrix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Tables of a run that sweeps two settings, for terminal and page. */
public final class MatrixSection {
    private final RunRecord run;
    private final SweepMatrix matrix;

    private MatrixSection(RunRecord run, SweepMatrix matrix) {
        this.run = run;
        this.matrix = matrix;
    }

    /** Returns the section of a run; empty if it is no matrix. */
    public static Optional<MatrixSection> of(RunRecord run) {
        return SweepMatrix.of(run).map(matrix -> new MatrixSection(run, matrix));
    }

    public String title() {
        return Recovery.appliesTo(run) ? "Does the group recover?" : "Side by side";
    }

    /** Returns a table for each check that failed and for each measure, or else the table of recoveries. */
    public List<Block> blocks() {
        if (Recovery.appliesTo(run)) {
            return List.of(
                    new Block.More(List.of(new Block.Note("The fault is permanent. The group recovers if, in the last"
                            + " third of the time after it, clients reach at least half of their former rate and at"
                            + " most two leaders are elected. The time is the longest outage, as median and range over"
                            + " the trials."))),
                    recoveries(true));
        }
        List<Block> blocks = new ArrayList<>();
        for (FailedCheck check : FailedCheck.of(run)) {
            blocks.add(new Block.Heading(check.title()));
            blocks.add(table(
                    Column.Kind.NUMBER_OF,
                    variant -> check.cell(run, variant)
                            .map(cell -> Cells.judged(cell.status(), Cell.of(cell.text())))
                            .orElse(Cell.of("–"))));
        }
        TableMeasures measures = TableMeasures.of(run, MeasureOrder.inMatrices(run));
        for (Measure measure : measures.shown()) {
            blocks.add(new Block.Heading(measure.title()));
            blocks.add(table(
                    Column.Kind.NUMBER_OF,
                    variant -> Cells.rounded(run.variants().get(variant), measure.name())));
        }
        blocks.addAll(Cells.notes(Means.notesOfAll(run, measures.shown())));
        blocks.addAll(measures.note());
        return blocks;
    }

    /**
     * Returns which variants recover from a permanent fault.
     *
     * @param explained true to say how soon, or why not
     */
    public Block.Table recoveries(boolean explained) {
        return table(Column.Kind.TEXT, variant -> {
            Liveness.Cell cell = Liveness.of(run, run.variants().get(variant));
            return Cells.judged(
                    cell.recovers() ? Verdict.Status.HELD : Verdict.Status.BROKEN,
                    Cell.of(explained ? cell.text() : cell.recovers() ? "yes" : "no"));
        });
    }

    /** Returns a table with a cell for each variant. */
    public Block.Table table(Column.Kind kind, IntFunction<Cell> cell) {
        List<Column> columns = new ArrayList<>(List.of(Column.text(matrix.rowKey() + " \\ " + matrix.columnKey())));
        matrix.columns().forEach(name -> columns.add(new Column(name, kind, false)));
        List<List<Cell>> rows = new ArrayList<>();
        for (int row = 0; row < matrix.rows().size(); row++) {
            List<Cell> cells = new ArrayList<>(List.of(Cell.of(matrix.rows().get(row))));
            matrix.cells().get(row).forEach(variant -> cells.add(cell.apply(variant)));
            rows.add(cells);
        }
        return new Block.Table(columns, rows);
    }

    /** Returns the row of a variant. */
    public int rowOf(int variant) {
        int row = 0;
        while (!matrix.cells().get(row).contains(variant)) {
            row++;
        }
        return row;
    }

    /** Returns it with the names that charts use. */
    public MatrixSection worded() {
        return new MatrixSection(run, new Labels(run).worded(matrix));
    }
}
