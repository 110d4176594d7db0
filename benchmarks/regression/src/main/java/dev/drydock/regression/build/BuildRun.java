package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the command that builds a checkout. It runs in a shell, because users write it as a shell command, and ends with
 * this process.
 *
 * @param name of the build, for messages
 * @param log file for its output
 * @param environment variables to set; an empty value removes the variable
 * @param notes receives a message now and then while the build runs
 */
record BuildRun(String name, Path log, Map<String, String> environment, Consumer<String> notes) {
    private static final int LINES = 25;
    private static final long MAX_TAIL_LENGTH = 64 * 1024;

    /** Escape sequences and control characters. */
    private static final Pattern CONTROL = Pattern.compile("\u001b\\[[0-9;?]*[ -/]*[@-~]|[\\p{Cntrl}&&[^\t\n]]");

    /** Writes the process number to a file, then runs the user's command. */
    private static final String REMEMBERED = "echo $$ >\"$0\" && exec /bin/sh -c \"$1\"";

    /** Lines that Maven adds to every failure, which would hide the reason. */
    private static final Pattern BOILERPLATE = Pattern.compile("\\[ERROR\\]\\s*(|(-> )?\\[Help \\d+\\].*|"
            + "To see the full stack trace.*|Re-run Maven using.*|For more information about the errors.*|"
            + "After correcting the problems.*|mvn <args>.*)");

    /**
     * Runs the build and waits for its end.
     *
     * @param pid file for the process number, by which {@link #endLeftover} finds the build if this process is killed
     * @throws EnvironmentException if it fails, with the end of its output
     */
    void run(String command, Path folder, Path pid) {
        if (File.separatorChar == '\\') {
            throw new EnvironmentException("Cannot build " + name + ": that needs a POSIX shell, which Windows lacks."
                    + " Build both versions yourself and name their jars with --jar and --against, or use WSL.");
        }
        endLeftover(pid);
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", REMEMBERED, pid.toString(), command)
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Git.forgetRepository(builder);
        environment.forEach((key, value) -> {
            if (value.isEmpty()) {
                builder.environment().remove(key);
            } else {
                builder.environment().put(key, value);
            }
        });
        Process process;
        try {
            Files.createDirectories(log.getParent());
            process = builder.start();
        } catch (IOException e) {
            throw new EnvironmentException("Cannot start the build of " + name + ": " + Reason.of(e));
        }
        int status;
        Cleanup cleanup = Cleanup.later(() -> end(process.toHandle()));
        try {
            status = await(process);
        } finally {
            cleanup.close();
        }
        if (status != 0) {
            throw new EnvironmentException("The build of " + name + " failed with status " + status
                    + ". The command was: " + command + "\n" + tail() + "The complete output is in " + log);
        }
    }

    private int await(Process process) {
        try {
            int minutes = 1;
            for (int next = 1; !process.waitFor(1, TimeUnit.MINUTES); minutes++) {
                if (minutes == next) {
                    notes.accept("Still building " + name + " after " + minutes + " min ...");
                    next *= 2;
                }
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EnvironmentException("Stopped while building " + name + ".");
        }
    }

    /** Ends a process and all its descendants. */
    static void end(ProcessHandle process) {
        List<ProcessHandle> all = new ArrayList<>();
        try (Stream<ProcessHandle> below = process.descendants()) {
            below.forEach(all::add);
        }
        all.add(0, process);
        all.forEach(ProcessHandle::destroy);
        for (ProcessHandle each : all) {
            try {
                each.onExit().get(2, TimeUnit.SECONDS);
            } catch (Exception e) {
                each.destroyForcibly();
            }
        }
    }

    /** Ends a build that a killed Drydock left running. */
    static void endLeftover(Path pid) {
        try {
            String number = Files.readString(pid).strip();
            // The number may belong to a newer process by now. Both timestamps are slightly inaccurate.
            Instant latest = Files.getLastModifiedTime(pid).toInstant().plusSeconds(2);
            ProcessHandle.of(Long.parseLong(number))
                    .filter(process -> process.info()
                            .startInstant()
                            .filter(latest::isAfter)
                            .isPresent())
                    .ifPresent(BuildRun::end);
            Files.delete(pid);
        } catch (IOException | NumberFormatException e) {
            // There was none.
        }
    }

    private String tail() {
        String end;
        try (var channel = Files.newByteChannel(log, StandardOpenOption.READ)) {
            channel.position(Math.max(0, channel.size() - MAX_TAIL_LENGTH));
            end = new String(java.nio.channels.Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
        List<String> lines = CONTROL.matcher(end)
                .replaceAll("")
                .lines()
                .filter(line -> !line.isBlank() && !BOILERPLATE.matcher(line).matches())
                .toList();
        StringBuilder text = new StringBuilder();
        lines.subList(Math.max(0, lines.size() - LINES), lines.size())
                .forEach(line -> text.append("  ").append(line).append('\n'));
        return text.toString();
    }
}
