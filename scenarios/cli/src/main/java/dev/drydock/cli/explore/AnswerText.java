package dev.drydock.cli.explore;

import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;

/** Lays out an {@link Answer} for a terminal. With a violation, all of it is a script: the rest is comments. */
record AnswerText(TextStyle style) {
    private static final int LABEL = 10;
    private static final int MAX_WIDTH = 80;

    String of(Answer answer) {
        String margin = answer.isViolation() ? "# " : "";
        int width = Math.min(MAX_WIDTH, style.width()) - margin.length();
        List<String> lines = new ArrayList<>();
        TextStyle.wrap(style.shown(answer.headline()), width, "")
                .lines()
                .forEach(line -> lines.add(style.of(answer.status(), line)));
        lines.add("");
        String label = "";
        for (Answer.Row row : answer.rows()) {
            String sign = row.status() == null ? "" : style.sign(row.status()) + " ";
            int indent = LABEL + sign.length();
            String text = TextStyle.wrap(style.shown(row.text()), width - indent, " ".repeat(indent));
            String shown = row.label().equals(label) ? "" : row.label();
            label = row.label();
            String start = style.faint(shown + " ".repeat(LABEL - shown.length()))
                    + (sign.isEmpty() ? "" : style.of(row.status(), sign));
            (start + text).lines().forEach(lines::add);
        }
        lines.replaceAll(line -> line.isEmpty() ? line : margin + line);
        if (!answer.script().isEmpty()) {
            lines.add("");
            answer.script().forEach(line -> lines.add(style.shown(line)));
        }
        return String.join("\n", lines) + "\n";
    }
}
