package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import java.util.List;
import java.util.stream.IntStream;

/** Makes tables. */
public final class Tables {
    private Tables() {}

    /** Returns a table without the columns that are empty or a dash in every row, such as the intervals of a single trial. */
    public static Block.Table withoutEmptyColumns(List<Column> columns, List<List<Cell>> rows) {
        List<Integer> kept = IntStream.range(0, columns.size())
                .filter(at -> at == 0
                        || rows.stream()
                                .anyMatch(row -> !row.get(at).bars().isEmpty()
                                        || !Cells.text(row.get(at)).matches("[-–]?")))
                .boxed()
                .toList();
        return new Block.Table(
                kept.stream().map(columns::get).toList(),
                rows.stream().map(row -> kept.stream().map(row::get).toList()).toList());
    }
}
