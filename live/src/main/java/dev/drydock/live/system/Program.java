package dev.drydock.live.system;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.process.ProcessContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program that is not Drydock's, as the child of a process of a run. If it ends by itself, so does that process. */
public final class Program {
    private static final int CANNOT_RUN = 3;
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(170);
    private static final long START_PAUSE_MILLIS = 50;
    private static final long END_SECONDS = 10;
    private static final Pattern VERSION = Pattern.compile("version\\D*(\\d+(\\.\\d+)+)");

    private final ProcessContext context;
    private final String name;
    private final Process child;
    private final Semaphore logged = new Semaphore(0);
    private final Thread reader = Thread.ofPlatform().daemon().name("log").unstarted(this::read);
    private volatile String lastLine = "";
    private volatile boolean killed;

    private Program(ProcessContext context, String name, Process child) {
        this.context = context;
        this.name = name;
        this.child = child;
    }

    /**
     * Starts a program in a folder.
     *
     * @param name of the program in messages
     */
    public static Program start(ProcessContext context, String name, List<String> command, Path folder)
            throws IOException {
        Program program = new Program(context, name, builder(command, folder).start());
        program.reader.start();
        return program;
    }

    /** Prepares a command without an environment, whose variables could change its settings or name a proxy. */
    public static ProcessBuilder builder(List<String> command, Path folder) {
        ProcessBuilder builder = new ProcessBuilder(Installation.startable(command))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        return builder;
    }

    /** Runs a program with the option that prints its version, and returns that, such as {@code 1.22.1}; empty if it prints none. */
    public static String version(Path program, String option) throws IOException {
        Process process = builder(List.of(program.toString(), option), program.getParent())
                .start();
        Matcher version = VERSION.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        return version.find() ? version.group(1) : "";
    }

    /** Copies the program's log to standard error, and ends this process if the program ends by itself. */
    private void read() {
        try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.err.println(line);
                lastLine = line.isBlank() ? lastLine : line.strip();
                logged.release();
            }
        } catch (IOException e) {
            // Killing the program closes its output.
        }
        if (!killed) {
            fail(whyEnded());
        }
    }

    private String whyEnded() {
        return name + " ended with status " + child.onExit().join().exitValue() + ": " + lastLine;
    }

    /** Ends this process, unless the program was killed on purpose. */
    void fail(String why) {
        if (!killed) {
            System.err.println(why);
            context.end().end(CANNOT_RUN, why);
        }
    }

    /**
     * Waits until the program accepts clients.
     *
     * @throws IOException if it ends or takes too long
     */
    public void await(BooleanSupplier ready) throws IOException {
        long began = System.nanoTime();
        try {
            while (!ready.getAsBoolean()) {
                if (child.waitFor(START_PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                    reader.join();
                    throw new IOException(whyEnded());
                } else if (System.nanoTime() - began > START_NANOS) {
                    throw new IOException(name + " did not open its port in time: " + lastLine);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + name + " started", e);
        }
    }

    /** Returns true if the program has logged a line since the last call, or does so within this time. */
    boolean logsWithin(long millis) throws InterruptedException {
        boolean news = logged.tryAcquire(millis, TimeUnit.MILLISECONDS);
        logged.drainPermits();
        return news;
    }

    ProcessHandle handle() {
        return child.toHandle();
    }

    boolean isKilled() {
        return killed;
    }

    /** Kills the program with its workers, and waits for its end. Returns when it was killed, by {@link System#nanoTime}. */
    public long kill() {
        killed = true;
        // Workers cannot be found once their parent is gone, and are replaced while it lives.
        List<ProcessHandle> workers = child.isAlive() ? child.descendants().toList() : List.of();
        child.destroyForcibly();
        long at = System.nanoTime();
        workers.forEach(ProcessHandle::destroyForcibly);
        try {
            child.waitFor(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return at;
    }
}
