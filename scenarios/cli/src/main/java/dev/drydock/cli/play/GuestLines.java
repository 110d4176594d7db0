package dev.drydock.cli.play;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Lays out what a guest has logged, sent or shown. */
record GuestLines(TextStyle style) {
    private static final int MOST = 4;
    private static final int MOST_ROWS = 3;
    private static final int MICROS = 6;
    private static final int NARROWEST = 20;
    private static final String INDENT = "    ";

    /**
     * Returns what a guest logged and did in a step. It gives no reasons, so these are shown at once.
     *
     * @param whole true for all of them, and its whole messages
     */
    String step(Map<?, ?> step, boolean whole) {
        return lines("| ", (List<?>) step.get("stderr"), whole, text -> fitted("| ", text, whole))
                + lines("- ", (List<?>) step.get("does"), whole, this::wrapped)
                + (whole ? lines("= ", (List<?>) step.get("whole"), true, style::shown) : "");
    }

    /** Returns texts that each begin with a mark: all of them, or the first few. */
    private String lines(String mark, List<?> texts, boolean whole, UnaryOperator<String> layout) {
        int shown = whole || texts.size() <= MOST + 1 ? texts.size() : MOST;
        StringBuilder lines = new StringBuilder();
        for (Object text : texts.subList(0, shown)) {
            lines.append((INDENT + mark + layout.apply((String) text)).stripTrailing())
                    .append('\n');
        }
        if (shown < texts.size()) {
            lines.append(style.faint(INDENT + mark + "... " + (texts.size() - shown) + " more; 'why' lists all"))
                    .append('\n');
        }
        return lines.toString();
    }

    /** Returns the last lines that a node has logged, with their times. */
    String lastLines(List<?> logged) {
        StringBuilder lines = new StringBuilder(logged.isEmpty() ? "" : INDENT + "last logged:\n");
        for (Object each : logged) {
            Map<?, ?> line = (Map<?, ?>) each;
            String time = TimeText.seconds(((Number) line.get("time")).longValue(), MICROS);
            String mark = time + " | ";
            lines.append((INDENT + mark + fitted(mark, (String) line.get("text"), false)).stripTrailing())
                    .append('\n');
        }
        return lines.toString();
    }

    /** Returns the facts of a node, for a row of the table that has used this many columns. */
    String facts(Map<?, ?> node, int used) {
        List<?> facts = node.get("facts") instanceof List<?> all ? all : List.of();
        String text = facts.stream()
                .map(fact -> (Map<?, ?>) fact)
                .filter(fact -> !"".equals(fact.get("value"))
                        && !"role".equals(fact.get("name"))
                        && !"term".equals(fact.get("name")))
                .map(fact -> fact.get("name") + ": " + fact.get("value"))
                .collect(Collectors.joining("; "));
        return ShortText.start(style.shown(text), Math.max(NARROWEST, style.width() - used));
    }

    /** A whole text stays on one line, which the terminal continues, so that it can be copied. */
    private String fitted(String mark, String text, boolean whole) {
        int room = Math.max(NARROWEST, style.width() - INDENT.length() - mark.length());
        if (whole) {
            return style.shown(text);
        }
        StringJoiner rows = new StringJoiner("\n" + INDENT + " ".repeat(mark.length()));
        String rest = style.shown(text);
        for (int row = 1; row < MOST_ROWS && rest.codePointCount(0, rest.length()) > room; row++) {
            int end = rowEnd(rest, rest.offsetByCodePoints(0, room));
            rows.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        return rows.add(ShortText.start(rest, room)).toString();
    }

    /** Returns where a row ends: at its last blank or comma, as compact JSON has no blanks, or else at the edge. */
    private static int rowEnd(String text, int edge) {
        int end = Math.max(text.lastIndexOf(' ', edge), text.lastIndexOf(',', edge - 1) + 1);
        return end > 0 && !text.substring(0, end).isBlank() ? end : edge;
    }

    private String wrapped(String text) {
        String indent = INDENT + "  ";
        return TextStyle.wrap(style.shown(text), style.width() - indent.length(), indent);
    }
}
