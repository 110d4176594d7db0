package dev.drydock.cli.watch;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.StandardOutput;
import dev.drydock.protocol.text.CountText;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;

/** What the loop prints around the answers, on standard error. On a terminal, each answer gets a fresh screen. */
final class WatchScreen {

    private static final String ERASE_LINE = "\r\u001b[K";

    /** Leaves the lines that have scrolled away. */
    private static final String ERASE_SCREEN = "\u001b[H\u001b[2J";

    private final CommandLine command;
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isQuiet;
    private final boolean isRedrawn;

    WatchScreen(CommandLine command) {
        this.command = command;
        this.out = command.getOut();
        this.err = command.getErr();
        this.isQuiet = command.getParseResult().hasMatchedOption("--quiet");
        this.isRedrawn = Console.converses() && Console.showsProgress();
    }

    /**
     * Begins a pass, whose output is dropped once it is cancelled.
     *
     * @param saved empty for the first pass
     */
    void begin(List<Path> saved, boolean hasCancelled, BooleanSupplier isCancelled) {
        if (!saved.isEmpty() && !isQuiet) {
            err.print(isRedrawn ? ERASE_SCREEN : Console.showsProgress() ? ERASE_LINE + "\n" : "\n");
            err.flush();
        }
        command.setOut(until(isCancelled, out));
        command.setErr(until(isCancelled, err));
        Console.countRows(command);
        if (!saved.isEmpty() && !isQuiet) {
            String time = LocalTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("HH:mm:ss"));
            Console.note(
                    command,
                    Console.wrapped(
                                    "[" + time + "] " + named(saved) + whatHappened(saved)
                                            + (hasCancelled ? "; the previous run was cancelled." : "."),
                                    "  ")
                            .stripTrailing());
        }
    }

    private static String whatHappened(List<Path> saved) {
        return saved.stream().allMatch(Files::notExists)
                ? " " + CountText.form(saved.size(), "was", "were") + " deleted"
                : " changed";
    }

    /** Says what is watched. On a terminal, that takes the row of the prompt. */
    void waiting(List<Path> files) {
        if (!isQuiet) {
            err.print((files.isEmpty() ? "Waiting for the file" : "Watching " + named(files)) + ". Ctrl-C stops."
                    + (isRedrawn ? " " : "\n"));
            err.flush();
        }
    }

    /** Returns true if the program that reads the answers has ended. */
    boolean isClosed() {
        return out.checkError() || StandardOutput.isLost();
    }

    /** Gives the command its own streams back. */
    void end() {
        command.setOut(out);
        command.setErr(err);
    }

    private static String named(List<Path> files) {
        String first = Console.style().shown(String.valueOf(files.getFirst().getFileName()));
        return files.size() == 1 ? first : first + " and " + CountText.grouped(files.size() - 1, "other file");
    }

    private static PrintWriter until(BooleanSupplier isCancelled, PrintWriter target) {
        return new PrintWriter(
                new FilterWriter(target) {
                    @Override
                    public void write(int character) throws IOException {
                        write(new char[] {(char) character}, 0, 1);
                    }

                    @Override
                    public void write(String text, int from, int length) throws IOException {
                        write(text.toCharArray(), from, length);
                    }

                    @Override
                    public void write(char[] text, int from, int length) throws IOException {
                        if (!isCancelled.getAsBoolean()) {
                            super.write(text, from, length);
                        }
                    }
                },
                true);
    }
}
