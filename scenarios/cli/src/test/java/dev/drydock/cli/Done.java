package dev.drydock.cli;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What one use of the command line came to. */
public record Done(int status, String out, String err) {
    static {
        setHome();
    }

    /** Tells where the ready-made scenarios are, as the launcher does. */
    public static void setHome() {
        System.setProperty(
                "drydock.home", Path.of("../..").toAbsolutePath().normalize().toString());
    }

    /** What it printed, as JSON. */
    public JsonNode json() {
        return JsonMapper.builder().build().readTree(out);
    }

    /** Uses the command line, in this process. Like a real start, it creates only the command that is typed. */
    public static Done drydock(Object... arguments) {
        return of(Drydock.commandLine(Commands.neededFor(words(arguments))), arguments);
    }

    /** Uses the command line as in a terminal of this size, which shows both streams: {@code out} has all, in order. */
    public static Done inTerminal(int columns, int rows, Object... arguments) {
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("drydock.terminal", "out,err");
        System.setProperty("drydock.columns", "" + columns);
        System.setProperty("drydock.rows", "" + rows);
        // The progress bar is drawn there, and cleared.
        PrintStream err = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        try {
            StringWriter screen = new StringWriter();
            int status = Drydock.commandLine(Commands.neededFor(words(arguments)))
                    .setOut(new PrintWriter(screen))
                    .setErr(new PrintWriter(screen))
                    .execute(words(arguments));
            return new Done(status, screen.toString().replaceAll("\u001b\\[[0-9;]*m", ""), "");
        } finally {
            System.setErr(err);
            System.setProperties(before);
        }
    }

    /** Uses a command line, in this process. */
    public static Done of(CommandLine commandLine, Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        commandLine.setOut(new PrintWriter(out));
        commandLine.setErr(new PrintWriter(err));
        int status = commandLine.execute(words(arguments));
        return new Done(status, out.toString(), err.toString());
    }

    private static String[] words(Object... arguments) {
        return Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
    }
}
