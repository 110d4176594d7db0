package dev.drydock.scenario.program;

import dev.drydock.scenario.text.Visible;
import java.util.regex.Pattern;

/** Prepares what a node has logged for terminals, files and pages. */
public final class LogLine {
    /** Some logging libraries colour their lines even in a pipe. */
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    private LogLine() {}

    /** Returns a line without its colours, and with other control characters written as escapes. */
    public static String shown(String line) {
        String plain = line.indexOf('\u001b') < 0 ? line : COLOUR.matcher(line).replaceAll("");
        return Visible.of(plain.replace("\t", "    "));
    }
}
