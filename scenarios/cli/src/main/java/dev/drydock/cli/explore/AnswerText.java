package dev.drydock.cli.explore;

import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lays out an {@link Answer} for a terminal. With a violation, all of it is a script: the rest is comments. */
record AnswerText(TextStyle style) {
    private static final int LABEL = 12;
    private static final int MAX_WIDTH = 80;

    /** @param advice what to do next; only a short screen has it here */
    String of(Answer answer, List<String> advice) {
        String margin = answer.isViolation() && !style.isShort() ? "# " : "";
        int width = Math.min(MAX_WIDTH, style.width()) - margin.length();
        Screen screen = new Screen(style);
        screen.add(
                        Need.ESSENTIAL,
                        TextStyle.wrap(style.shown(answer.headline()), width, "")
                                .lines()
                                .map(line -> margin + style.of(answer.status(), line) + "\n")
                                .collect(Collectors.joining()))
                .last();
        List<String> rows = new ArrayList<>();
        String label = "";
        for (Answer.Row row : answer.rows()) {
            String sign = row.status() == null ? "" : style.sign(row.status()) + " ";
            int indent = LABEL + sign.length();
            String text = TextStyle.wrap(style.shown(row.text()), width - indent, " ".repeat(indent));
            String shown = row.label().equals(label) ? "" : row.label();
            label = row.label();
            String start = style.faint(shown + " ".repeat(LABEL - shown.length()))
                    + (sign.isEmpty() ? "" : style.of(row.status(), sign));
            rows.add((start + text).lines().map(line -> margin + line + "\n").collect(Collectors.joining()));
        }
        Listing.of(screen, answer.script().isEmpty() ? Need.MAIN : Need.USEFUL, "", rows);
        Listing.of(
                screen,
                Need.MAIN,
                "",
                answer.script().stream().map(this::scriptLine).toList());
        screen.add(
                        Need.ESSENTIAL,
                        advice.stream()
                                .filter(line -> !line.isEmpty())
                                .map(this::advice)
                                .collect(Collectors.joining()))
                .shortOnly();
        return screen.render();
    }

    private String scriptLine(String line) {
        return style.isShort()
                ? TextStyle.wrap(style.shown(line), style.width() - 2, "  ") + "\n"
                : style.shown(line) + "\n";
    }

    /** Lays out a line of advice. Indented lines are commands, which must survive being pasted. */
    String advice(String line) {
        TextStyle narrow = new TextStyle(style.colour(), style.unicode(), Math.min(MAX_WIDTH, style.width()));
        return line.startsWith(" ") ? Listing.command(line.strip(), narrow) : Listing.lines(line, narrow);
    }
}
