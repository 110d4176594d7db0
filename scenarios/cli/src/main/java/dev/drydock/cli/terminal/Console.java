package dev.drydock.cli.terminal;

import dev.drydock.report.text.TextStyle;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Properties of the terminal. The launcher detects them and passes them as system properties. */
public final class Console {
    private static final int DEFAULT_WIDTH = 100;
    private static final int DEFAULT_HEIGHT = 24;
    private static final int HELP_WIDTH = 80;

    private Console() {}

    /**
     * Returns true if standard output is a terminal that supports colours and does not disable them, see
     * https://no-color.org.
     */
    static boolean isColoured() {
        return isTerminal("out") && noColor().isEmpty() && !"dumb".equals(System.getenv("TERM"));
    }

    private static boolean hasUnicode() {
        return !isTerminal("out") || StandardOutput.canEncode(TextStyle.PLAIN.blocks());
    }

    /** Returns true if standard error is a terminal, on which a line can be redrawn. */
    public static boolean showsProgress() {
        return isTerminal("err") && !"dumb".equals(System.getenv("TERM"));
    }

    /** Returns true if a person types and reads: standard input and standard output are a terminal. */
    public static boolean converses() {
        return isTerminal("in") && isTerminal("out") && !"dumb".equals(System.getenv("TERM"));
    }

    /** Returns true if another program, such as less, shows the output, and what a person types is meant for that. */
    public static boolean isPaged() {
        return isTerminal("in") && !isTerminal("out");
    }

    /** Colour mode for standard output and standard error; on only if both support colours. */
    public static Ansi ansi() {
        return isColoured() && isTerminal("err") ? Ansi.ON : Ansi.OFF;
    }

    /** Width of the terminal in characters. */
    public static int width() {
        return Math.max(60, Math.min(200, Integer.getInteger("drydock.columns", DEFAULT_WIDTH)));
    }

    /** Width of help pages in characters; limited, because long lines are hard to read. */
    public static int helpWidth() {
        return isTerminal("out") ? Math.min(DEFAULT_WIDTH, width()) : HELP_WIDTH;
    }

    /** Style of tables. */
    public static TextStyle style() {
        return new TextStyle(isColoured(), hasUnicode(), width());
    }

    /**
     * Style of a command's result. In a terminal it has the rows that the prompt and the command's earlier lines leave, so
     * ask for it just before printing. Lines that have filled half of the screen may scroll away.
     */
    public static TextStyle style(CommandLine command) {
        return style(command, "");
    }

    /** Like the other method, with room for lines that will follow the result. */
    public static TextStyle style(CommandLine command, String following) {
        if (!isTerminal("out") || FullOption.isGiven(command)) {
            return style();
        }
        int known = Integer.getInteger("drydock.rows", 0);
        int rows = Math.max(1, (known > 0 ? known : DEFAULT_HEIGHT) - 1);
        int used = CountedRows.of(command.getOut()) + CountedRows.of(command.getErr());
        int left = used > rows / 2 ? rows : rows - used;
        return new TextStyle(isColoured(), hasUnicode(), width(), Math.max(1, left - style().rows(following)));
    }

    /** Starts to count the rows that a command prints on a terminal. */
    public static void countRows(CommandLine root) {
        if (isTerminal("out")) {
            root.setOut(new CountedRows(root.getOut(), style()));
            if (isTerminal("err")) {
                root.setErr(new CountedRows(root.getErr(), style()));
            }
        }
    }

    /** Returns true if long lines should be wrapped: on a terminal, but for programs only if COLUMNS asks for it. */
    public static boolean wraps() {
        String asked = System.getenv("COLUMNS");
        return isTerminal("out") || (asked != null && asked.equals(System.getProperty("drydock.columns")));
    }

    /** Returns words as a line, which is continued after an indent if {@linkplain #wraps lines are wrapped}. */
    public static String wrapped(String words, String indent) {
        return (wraps() ? TextStyle.wrap(words, width() - indent.length(), indent) : words) + "\n";
    }

    /** Returns an error as it is printed. Indented lines are commands or quotations, and stay whole. */
    public static String error(String text) {
        return wrappedLines("drydock: " + text);
    }

    /** Returns errors that begin with {@code file:line:column}. Editors parse those lines, so only a terminal gets them wrapped. */
    public static String located(String text) {
        return isTerminal("err") ? wrappedLines(text) + "\n" : text;
    }

    private static String wrappedLines(String text) {
        return text.lines()
                .map(line -> line.startsWith(" ") || line.length() <= width()
                        ? line
                        : wrapped(line, "  ").stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    /** Prints a warning to standard error. */
    public static void warn(CommandLine command, String sentence) {
        note(command, error(sentence));
    }

    /** Prints a note to standard error. */
    public static void note(CommandLine command, String sentence) {
        command.getErr().println(sentence);
        command.getErr().flush();
    }

    /** Prints lines that end with a line break to standard error; nothing if there are none. */
    public static void notes(CommandLine command, String lines) {
        lines.lines().forEach(line -> note(command, line));
    }

    /**
     * Returns true if a stream is a terminal. Where the launcher is not a shell script, as on Windows and in a container,
     * it leaves the question to Java.
     */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal(String stream) {
        String terminals = System.getProperty("drydock.terminal", "");
        return terminals.equals("auto") ? System.console() != null : terminals.contains(stream);
    }

    private static String noColor() {
        String value = System.getenv("NO_COLOR");
        return value == null ? "" : value;
    }
}
