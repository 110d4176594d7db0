package dev.drydock.verdict;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;

/**
 * Variants of a run that sweeps two settings, in rows and columns. The setting with more values is in the rows.
 *
 * @param rowKey setting of the rows
 * @param columnKey setting of the columns
 * @param rows its values, in order of first appearance
 * @param cells the number of each variant, row by row
 */
public record SweepMatrix(
        String rowKey, String columnKey, List<String> rows, List<String> columns, List<List<Integer>> cells) {

    /** Builds the matrix of a run; empty unless it sweeps exactly two settings and has every combination. */
    public static Optional<SweepMatrix> of(RunRecord run) {
        List<String> keys = VariantNames.keys(run);
        if (keys.size() != 2) {
            return Optional.empty();
        }
        List<String> first = values(run, keys.get(0));
        List<String> second = values(run, keys.get(1));
        boolean straight = first.size() >= second.size();
        String rowKey = keys.get(straight ? 0 : 1);
        String columnKey = keys.get(straight ? 1 : 0);
        List<String> rows = straight ? first : second;
        List<String> columns = straight ? second : first;
        if (columns.size() < 2 || run.variants().size() != rows.size() * columns.size()) {
            return Optional.empty();
        }
        List<List<String>> pairs = run.variants().stream()
                .map(VariantRecord::settings)
                .map(each -> List.of(each.getOrDefault(rowKey, ""), each.getOrDefault(columnKey, "")))
                .toList();
        List<List<Integer>> cells = rows.stream()
                .map(row -> columns.stream()
                        .map(column -> pairs.indexOf(List.of(row, column)))
                        .toList())
                .toList();
        boolean complete = cells.stream().noneMatch(row -> row.contains(-1));
        return complete
                ? Optional.of(new SweepMatrix(
                        VariantNames.shortKey(run, rowKey),
                        VariantNames.shortKey(run, columnKey),
                        rows.stream().map(VariantNames::shown).toList(),
                        columns.stream().map(VariantNames::shown).toList(),
                        cells))
                : Optional.empty();
    }

    private static List<String> values(RunRecord run, String key) {
        return run.variants().stream()
                .map(variant -> variant.settings().getOrDefault(key, "–"))
                .distinct()
                .toList();
    }
}
