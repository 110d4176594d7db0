package dev.drydock.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a generated page. */
final class Markdown {
    private static final int WIDTH = 160;

    private final List<String> blocks = new ArrayList<>();

    Markdown(String title) {
        heading(1, title);
        blocks.add("<!-- Generated from the declarations in the code; CONTRIBUTING.md has the command. -->");
    }

    void heading(int level, String text) {
        blocks.add("#".repeat(level) + " " + text);
    }

    /** Adds a paragraph, unless it is empty. */
    void paragraph(String markdown) {
        List<String> lines = new ArrayList<>();
        for (String word : markdown.strip().split("\\s+", -1)) {
            // Another first character could begin a list, a heading or a quotation.
            boolean mayBreak = word.matches("[A-Za-z`\\[].*");
            if (lines.isEmpty() || (mayBreak && lines.getLast().length() + 1 + word.length() > WIDTH)) {
                lines.add(word);
            } else {
                lines.add(lines.removeLast() + " " + word);
            }
        }
        if (!markdown.isBlank()) {
            blocks.add(String.join("\n", lines));
        }
    }

    void block(String language, String text) {
        blocks.add("```" + language + "\n" + text.stripTrailing().stripIndent() + "\n```");
    }

    /** Adds a table, unless it has no rows. */
    void table(List<String> columns, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            blocks.add(row(columns) + "\n|" + "---|".repeat(columns.size()) + "\n"
                    + rows.stream().map(Markdown::row).collect(Collectors.joining("\n")));
        }
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |"));
    }

    String page() {
        return String.join("\n\n", blocks) + "\n";
    }

    /** Escapes plain text, except its parts between backticks. */
    static String text(String plain) {
        String[] parts = plain.split("`", -1);
        for (int i = 0; i < parts.length; i += 2) {
            parts[i] = parts[i].replaceAll("[\\\\*~$]", "\\\\$0")
                    .replace("<", "&lt;")
                    .replace(">", "&gt;");
        }
        return String.join("`", parts);
    }

    /** Escapes plain text, and ends it with a full stop. */
    static String sentence(String plain) {
        return text(plain.endsWith(".") ? plain : plain + ".");
    }

    static String code(Object text) {
        return "`" + text + "`";
    }

    /** Returns a link to a heading; the page is empty for this one. */
    static String link(String text, String page, String heading) {
        return "[" + text + "](" + page + "#" + Page.anchor(heading) + ")";
    }

    /** Returns "a, b or c". */
    static String oneOf(List<String> words) {
        return words.size() == 1
                ? words.getFirst()
                : String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
    }
}
