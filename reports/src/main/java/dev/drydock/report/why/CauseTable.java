package dev.drydock.report.why;

import dev.drydock.record.Block;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.wording.CauseWords;
import dev.drydock.verdict.Blame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The table of all causes of a run: losses first, and the largest first. */
final class CauseTable {
    private CauseTable() {}

    /** Returns the table; nothing if nothing was counted. */
    static List<Block> of(RunRecord run) {
        List<CauseSummary> causes = atTheirLargest(run);
        if (causes.isEmpty()) {
            return List.of();
        }
        boolean single = run.variants().size() == 1;
        CauseWords words = new CauseWords(run);
        VariantCells variants = new VariantCells(run);
        List<Column> columns = new ArrayList<>(
                List.of(Column.text("cause"), Column.text("outcome").ifItFits()));
        columns.addAll(single ? List.of(Column.number("share"), Column.number("per trial")) : variants.columns());
        columns.add(Column.text("key"));
        List<List<Cell>> rows = new ArrayList<>();
        for (CauseSummary cause : causes) {
            String owner = words.namesOwner(cause.of())
                            && !List.of(cause.cause().title().split(" ", -1))
                                    .contains(cause.of().owner())
                    ? cause.of().owner() + ": "
                    : "";
            List<Cell> row = new ArrayList<>(List.of(
                    Cell.of(owner + CauseWords.title(cause))
                            .withDetail(cause.cause().reason()),
                    Cell.of(CauseWords.fate(cause))));
            row.addAll(
                    single
                            ? List.of(
                                    Cell.of(cause.share() > 0 ? cause.share() : Double.NaN, Measure.Unit.SHARE),
                                    Cell.of(cause.perTrial(), Measure.Unit.COUNT))
                            : variants.cells(
                                    variant -> Blame.in(variant, cause)
                                            .map(CauseSummary::amount)
                                            .orElse(0.0),
                                    CauseWords.unit(cause)));
            row.add(Cell.of(cause.cause().key()));
            rows.add(row);
        }
        return List.of(new Block.Table(columns, rows));
    }

    /** Returns each cause as the variant with the most of it has it. */
    private static List<CauseSummary> atTheirLargest(RunRecord run) {
        Map<List<Object>, CauseSummary> largest = new LinkedHashMap<>();
        run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .forEach(cause -> largest.merge(
                        cause.identity(), cause, (one, other) -> other.amount() > one.amount() ? other : one));
        return largest.values().stream()
                .sorted(Comparator.comparing(
                                (CauseSummary cause) -> cause.fate().isLoss() ? Fate.FAILED : cause.fate())
                        .thenComparingDouble(cause -> -cause.amount()))
                .toList();
    }
}
