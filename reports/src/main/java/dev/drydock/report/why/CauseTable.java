package dev.drydock.report.why;

import dev.drydock.record.Block;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.Tables;
import dev.drydock.report.wording.CauseWords;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The table of all causes of a run: losses first, and the largest first. A cause has one row for all its losses, and one more for each other key that it has in some variant. */
final class CauseTable {
    private CauseTable() {}

    /** Returns the table; nothing if nothing was counted. */
    static List<Block> of(RunRecord run, VariantCells variants) {
        List<List<CauseSummary>> causes = inRows(run);
        if (causes.isEmpty()) {
            return List.of();
        }
        boolean single = run.variants().size() == 1;
        CauseWords words = new CauseWords(run);
        List<Column> columns = new ArrayList<>(
                List.of(Column.text("cause"), Column.text("outcome").ifItFits()));
        Column count = Column.number("per trial");
        boolean shares = causes.stream().allMatch(row -> row.getFirst().share() > 0);
        columns.addAll(
                single ? List.of(Column.number("share"), shares ? count.ifItFits() : count) : variants.columns());
        columns.add(Column.text("setting"));
        List<List<Cell>> rows = new ArrayList<>();
        for (List<CauseSummary> same : causes) {
            CauseSummary cause = same.getFirst();
            String owner = words.namesOwner(cause.of())
                            && !List.of(cause.cause().title().split(" ", -1))
                                    .contains(cause.of().owner())
                    ? cause.of().owner() + ": "
                    : "";
            List<Cell> row = new ArrayList<>(List.of(
                    Cell.of(owner + CauseWords.title(cause))
                            .withDetail(cause.cause().reason()),
                    Cell.of(same.stream().map(CauseWords::fate).collect(Collectors.joining(" or ")))));
            row.addAll(
                    single
                            ? List.of(
                                    Cell.of(
                                            cause.share() > 0 ? sum(same, CauseSummary::share) : Double.NaN,
                                            Measure.Unit.SHARE),
                                    Cell.of(sum(same, CauseSummary::perTrial), Measure.Unit.COUNT))
                            : variants.cells(variant -> amount(same, variant), CauseWords.unit(cause)));
            row.add(Cell.of(cause.cause().keyInWords()));
            rows.add(row);
        }
        return List.of(Tables.withoutEmptyColumns(columns, rows));
    }

    private static List<List<CauseSummary>> inRows(RunRecord run) {
        List<List<CauseSummary>> rows = new ArrayList<>();
        for (CauseSummary cause : atTheirLargest(run)) {
            rows.stream()
                    .filter(row ->
                            row.stream().allMatch(other -> cause.sharesCauseWith(other) && hasSameKey(cause, other)))
                    .findFirst()
                    .ifPresentOrElse(row -> row.add(cause), () -> rows.add(new ArrayList<>(List.of(cause))));
        }
        rows.sort(Comparator.comparing(
                        (List<CauseSummary> row) -> row.getFirst().fate().isLoss()
                                ? Fate.FAILED
                                : row.getFirst().fate())
                .thenComparing(
                        row -> Variants.isBehindService(run, row.getFirst().of()))
                .thenComparing(row -> !row.getFirst().cause().shortage())
                .thenComparingDouble(row -> -sum(row, CauseSummary::amount)));
        return rows;
    }

    private static double amount(List<CauseSummary> row, VariantRecord variant) {
        return sum(
                row,
                cause -> Blame.in(variant, cause)
                        .filter(there -> hasSameKey(cause, there))
                        .map(CauseSummary::amount)
                        .orElse(0.0));
    }

    private static boolean hasSameKey(CauseSummary one, CauseSummary other) {
        return one.cause().keyInWords().equals(other.cause().keyInWords());
    }

    private static double sum(List<CauseSummary> row, ToDoubleFunction<CauseSummary> figure) {
        return row.stream().mapToDouble(figure).sum();
    }

    /** Returns each cause, under each of its keys, as the variant with the most of it has it. */
    private static List<CauseSummary> atTheirLargest(RunRecord run) {
        Map<List<Object>, CauseSummary> largest = new LinkedHashMap<>();
        run.variants().stream()
                .flatMap(variant -> variant.causes().stream())
                .filter(cause -> Measures.named(cause.measure())
                        .filter(measure -> Variants.isCountedElsewhere(run, measure))
                        .isEmpty())
                .forEach(cause -> largest.merge(
                        List.of(cause.identity(), cause.cause().keyInWords()),
                        cause,
                        (one, other) -> other.amount() > one.amount() ? other : one));
        return largest.values().stream()
                .sorted(Comparator.comparingDouble(cause -> -cause.amount()))
                .toList();
    }
}
