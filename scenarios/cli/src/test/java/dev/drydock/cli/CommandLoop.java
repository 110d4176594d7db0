package dev.drydock.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;

/** Runs a test script's commands in one JVM. It reads lines of tab-separated arguments, and answers each with the exit status. */
final class CommandLoop {
    private CommandLoop() {}

    /** Takes the files for each command's standard output and standard error. */
    public static void main(String[] files) throws IOException {
        QuickStart.configure();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        PrintStream statuses = System.out;
        PrintStream crashes = System.err;
        System.setIn(InputStream.nullInputStream());
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            try (PrintStream out = new PrintStream(files[0], UTF_8);
                    PrintStream err = new PrintStream(files[1], UTF_8)) {
                System.setOut(out);
                System.setErr(err);
                String[] arguments = line.split("\t", -1);
                statuses.println(Drydock.commandLineFor(arguments).execute(arguments));
            } finally {
                System.setErr(crashes);
            }
        }
    }
}
