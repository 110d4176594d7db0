package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts blocks down for a short screen. */
public final class Shortened {
    /** Fewer rows than these are not worth a table. */
    static final int FEWEST = 2;

    private Shortened() {}

    /** Returns the number of items, or of the rows of the longest table if that is higher. */
    static int longest(List<Block> blocks) {
        return blocks.stream()
                .mapToInt(block ->
                        block instanceof Block.Table table ? table.rows().size() : 0)
                .reduce(items(blocks), Math::max);
    }

    private static int items(List<Block> blocks) {
        return (int) blocks.stream().filter(Block.Item.class::isInstance).count();
    }

    /**
     * Returns the blocks without notes and figures, with at most this many items and rows of each table. Rows with a
     * marked cell are kept first, then those at the top.
     */
    public static List<Block> to(int count, List<Block> blocks) {
        List<Block> kept = new ArrayList<>();
        int items = 0;
        for (Block block : blocks) {
            if (block instanceof Block.Table table) {
                kept.addAll(rows(table, count));
            } else if (block instanceof Block.Item) {
                if (++items <= count) {
                    kept.add(block);
                } else if (items == count + 1) {
                    kept.add(rest(items(blocks) - count));
                }
            } else if (block instanceof Block.Heading
                    || block instanceof Block.Sentence
                    || block instanceof Block.Code) {
                kept.add(block);
            }
        }
        return kept;
    }

    private static List<Block> rows(Block.Table table, int count) {
        List<List<Cell>> rows = table.rows();
        // Counting one row takes as much room as showing it.
        if (rows.size() <= count + 1) {
            return List.of(table);
        }
        List<List<Cell>> kept = IntStream.range(0, rows.size())
                .boxed()
                .sorted(Comparator.comparing(row -> rows.get(row).stream().noneMatch(Cell::marked)))
                .limit(count)
                .sorted()
                .map(rows::get)
                .toList();
        return List.of(new Block.Table(table.columns(), kept), rest(rows.size() - count));
    }

    /** Returns the line that counts what was left out. */
    public static Block rest(int count) {
        return new Block.Note("… and " + Quantities.count((long) count) + " more");
    }
}
