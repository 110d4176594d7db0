package dev.drydock.report.block;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
                kept.addAll(rows(table, count, marked(table)));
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

    /** Returns the rows with a marked cell. */
    public static List<Integer> marked(Block.Table table) {
        return IntStream.range(0, table.rows().size())
                .filter(row -> table.rows().get(row).stream().anyMatch(Cell::marked))
                .boxed()
                .toList();
    }

    /** Returns a table with as many of its first columns as fit side by side. */
    public static Block.Table columns(Block.Table table, TextStyle style) {
        int count = new TableText(table, "", style).fitting();
        return new Block.Table(
                table.columns().subList(0, count),
                table.rows().stream().map(row -> row.subList(0, count)).toList());
    }

    /** Returns the number of characters by which a table is too wide to be shown as it is; negative if it fits. */
    public static int excess(Block.Table table, TextStyle style) {
        return new TableText(table, "", style).excess();
    }

    /**
     * Returns a table with this many rows, in their order, and the line that counts the rest.
     *
     * @param urgent the rows that are kept first; after them those at the top are
     */
    public static List<Block> rows(Block.Table table, int count, List<Integer> urgent) {
        List<List<Cell>> rows = table.rows();
        // Counting one row takes as much room as showing it.
        if (rows.size() <= count + 1) {
            return List.of(table);
        }
        List<List<Cell>> kept = Stream.concat(
                        urgent.stream(), IntStream.range(0, rows.size()).boxed())
                .distinct()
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
