package dev.drydock.scenario.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Proposes other indents for the keys and list entries of a text, which need not be valid YAML. */
final class Indents {
    private static final Pattern ENTRY = Pattern.compile(" *+(-|[^\\s#{\\[][^:#]*+:)( .*)?");
    private static final Pattern OPENS = Pattern.compile(" *+(-|[^:#]++:)( +&\\S+)? *( #.*)?");
    private static final int FARTHEST = 8;

    /** A key or list entry; it opens if its value is on the lines below. */
    private record Row(int line, int indent, boolean dash, boolean opens) {}

    /** Another indent for a line, and how much is out of line with it. */
    record Move(int line, int from, int to, int disorder) {}

    private Indents() {}

    /** Returns the moves of these lines that make the text tidier, the best first. The first two lines may leave it as tidy. */
    static List<Move> moves(List<String> lines, List<Integer> suspects) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (ENTRY.matcher(line).matches()) {
                boolean opens = OPENS.matcher(line).matches();
                String entry = line.stripLeading();
                rows.add(new Row(i, line.length() - entry.length(), entry.startsWith("-"), opens));
            }
        }
        int before = disorder(rows);
        List<Integer> numbers = rows.stream().map(Row::line).toList();
        List<Move> moves = new ArrayList<>();
        suspects.stream().map(numbers::indexOf).filter(at -> at >= 0).forEach(at -> {
            Row row = rows.get(at);
            int limit = suspects.indexOf(row.line()) < 2 ? before : before - 1;
            for (int to = Math.max(0, row.indent() - FARTHEST); to <= row.indent() + FARTHEST; to++) {
                rows.set(at, new Row(row.line(), to, row.dash(), row.opens()));
                if (to != row.indent() && fits(rows, at) && disorder(rows) <= limit) {
                    moves.add(new Move(row.line(), row.indent(), to, disorder(rows)));
                }
            }
            rows.set(at, row);
        });
        moves.sort(Comparator.comparingInt(Move::disorder));
        return moves;
    }

    /** Counts rows that fit nowhere, and with less weight steps other than the manual's two spaces. */
    private static int disorder(List<Row> rows) {
        int sum = 0;
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            int step = rows.get(Math.min(at + 1, rows.size() - 1)).indent() - row.indent();
            sum += (fits(rows, at) ? 0 : 3) + (row.opens() && step != 2 ? 1 : 0);
        }
        return sum;
    }

    /** True if a row is in line with one that fits, or below one that can hold it; so not if it continues a text. */
    private static boolean fits(List<Row> rows, int at) {
        Row row = rows.get(at);
        for (int i = at - 1; i >= 0 && row.indent() > 0; i--) {
            Row above = rows.get(i);
            int step = row.indent() - above.indent();
            if (step >= 0) {
                boolean held = (i == at - 1 && above.opens()) || (above.dash() && !row.dash() && step == 2);
                return step == 0 ? fits(rows, i) : held;
            }
        }
        return row.indent() == 0;
    }
}
