package dev.drydock.report.text;

import dev.drydock.record.Verdict;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.report.wording.RunOutcome;
import java.util.regex.Pattern;

/**
 * Capabilities of a terminal.
 *
 * @param colour whether to use escape sequences for colours
 * @param unicode whether to use characters other than ASCII
 * @param width characters per line
 * @param height rows that a result may fill; 0 if it is shown in full
 */
public record TextStyle(boolean colour, boolean unicode, int width, int height) {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069]");

    /** Style for files, pipes and tests. */
    public static final TextStyle PLAIN = new TextStyle(false, true, 100);

    /** Creates the style of results that are shown in full. */
    public TextStyle(boolean colour, boolean unicode, int width) {
        this(colour, unicode, width, 0);
    }

    /** Returns true if a result must fit one screen. */
    public boolean isShort() {
        return height > 0;
    }

    /** Returns this style with room for rows that follow the result. */
    public TextStyle less(int rows) {
        return isShort() ? new TextStyle(colour, unicode, width, Math.max(1, height - rows)) : this;
    }

    /** Returns the rows that lines fill; the terminal continues a line that is too long on the next. */
    public int rows(String lines) {
        return COLOUR.matcher(lines)
                .replaceAll("")
                .lines()
                .mapToInt(line -> 1 + Math.max(0, line.codePointCount(0, line.length()) - 1) / width)
                .sum();
    }

    /** Returns the characters that draw a curve in one line, from the lowest to the highest. */
    public String blocks() {
        return unicode ? "▁▂▃▄▅▆▇█" : "_.-~=*%#";
    }

    public String bold(String text) {
        return painted("1", text);
    }

    public String faint(String text) {
        return painted("2", text);
    }

    public String good(String text) {
        return painted("32", text);
    }

    /** Colours a text by status. */
    public String of(Verdict.Status status, String text) {
        return switch (status) {
            case HELD -> painted("32", text);
            case BROKEN -> painted("1;31", text);
            case UNDECIDED -> painted("33", text);
        };
    }

    public String sign(Verdict.Status status) {
        if (unicode) {
            return RunOutcome.sign(status);
        }
        return switch (status) {
            case HELD -> "ok";
            case BROKEN -> "FAILED";
            case UNDECIDED -> "?";
        };
    }

    /** Removes control characters, and replaces characters that the terminal cannot display. */
    public String shown(String text) {
        String safe = CONTROL.matcher(text).replaceAll(" ");
        if (unicode) {
            return safe;
        }
        return safe.replace('–', '-')
                .replace('µ', 'u')
                .replace('×', 'x')
                .replace('★', '*')
                .replace('≈', '~')
                .replace('↑', '^')
                .replace("✓", "ok")
                .replace("✗", "FAILED")
                .replace("←", "<-")
                .replace("≥", ">=")
                .replace("…", "...")
                .replace('−', '-')
                .replace("±", "+-")
                .replaceAll("[^\\x20-\\x7e\\p{L}]", "?");
    }

    /** Wraps text at blanks, but not within quantities; a word longer than a line gets its own line. */
    public static String wrap(String words, int width, String indent) {
        StringBuilder wrapped = new StringBuilder();
        int column = 0;
        for (String word : LineBreaks.parts(words)) {
            if (column > 0 && column + word.stripTrailing().length() > width) {
                wrapped.setLength(wrapped.toString().stripTrailing().length());
                wrapped.append('\n').append(indent);
                column = 0;
            }
            wrapped.append(word);
            column += word.length();
        }
        return wrapped.toString().stripTrailing();
    }

    private String painted(String code, String text) {
        return colour && !text.isBlank() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }

    /** Returns the lines of a command after its opening words. Even several lines can be pasted into a shell as they are. */
    public String command(String opening, String command) {
        String shown = shown(command);
        if (opening.length() + 1 + shown.length() <= width) {
            return opening + " " + shown + "\n";
        }
        return opening + "\n" + command(command);
    }

    /** Returns the indented lines of a command, which can be pasted likewise. */
    public String command(String command) {
        String shown = shown(command);
        // Within quotes, a shell would take the backslash for a part of the word.
        StringBuilder whole = new StringBuilder(shown);
        boolean quoted = false;
        for (int i = 0; i < shown.length(); i++) {
            quoted ^= shown.charAt(i) == '\'' && (quoted || i == 0 || shown.charAt(i - 1) != '\\');
            if (shown.charAt(i) == ' ' && (quoted || shown.startsWith(" --set", i - " --set".length()))) {
                whole.setCharAt(i, '\0');
            }
        }
        String lines = wrap(whole.toString(), width - 6, "    ");
        return "  " + lines.replace("\n", " \\\n").replace('\0', ' ') + "\n";
    }
}
