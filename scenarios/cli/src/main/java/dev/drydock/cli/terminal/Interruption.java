package dev.drydock.cli.terminal;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Handles Ctrl-C, SIGTERM and the loss of the terminal while a command runs. The first signal prints a sentence to
 * standard error and asks the command to stop; the second ends the process immediately. A signal right after the first
 * is ignored as its echo: {@code timeout} and some terminals signal a process and then its whole process group.
 */
public final class Interruption implements AutoCloseable {
    /** Sentence for commands that write partial results. */
    public static final String WRITING =
            "Stopping: writing the results so far ... Press Ctrl-C again to exit" + " immediately.";

    /** Shells add this to a signal's number for the exit status of a process that it ended. */
    private static final int ENDED_BY_SIGNAL = 128;

    private static final long ECHO_NANOS = 500_000_000;

    private static final Map<String, Integer> SIGNALS = Map.of("HUP", 1, "INT", 2, "TERM", 15);

    private final PrintWriter err;
    private final LongSupplier nanoTime;
    private final Map<String, Object> previousHandlers = new LinkedHashMap<>();
    private final Thread registration;
    private String answer;
    private Runnable stop;
    private int status;
    private long signalNanos;
    private Duration timeLimit;
    private String leftBehind = "";
    private boolean closed;
    private boolean keepsStatus;

    /**
     * Starts handling signals, in the background. Until {@link #stopping} is called, a signal ends the process.
     *
     * @param err where to print
     * @param answer sentence to print then, such as {@code Stopped; nothing was written.}
     */
    public Interruption(PrintWriter err, String answer) {
        this(err, answer, System::nanoTime);
    }

    public Interruption(PrintWriter err, String answer, LongSupplier nanoTime) {
        this(err, answer, nanoTime, true);
    }

    private Interruption(PrintWriter err, String answer, LongSupplier nanoTime, boolean hearsSignals) {
        this.err = err;
        this.nanoTime = nanoTime;
        this.answer = answer;
        this.stop = this::exit;
        // Loading Java's signal support takes a while; the command starts meanwhile.
        this.registration =
                hearsSignals ? Thread.ofPlatform().daemon().name("signals").start(this::register) : null;
    }

    /** Returns one that hears no signal, for a part of a command that its caller may {@link #cancel}. */
    public static Interruption ofPart(PrintWriter err) {
        return new Interruption(err, "", System::nanoTime, false);
    }

    /** Asks the work to stop as Ctrl-C does, but prints nothing. It never ends the process of {@linkplain #ofPart a part}. */
    public void cancel() {
        Runnable first;
        synchronized (this) {
            if (status != 0) {
                return;
            }
            status = ENDED_BY_SIGNAL + SIGNALS.get("INT");
            first = stop;
        }
        first.run();
    }

    /** The work of a command while signals are handled. */
    public interface Work<E extends Exception> {
        /** Returns the exit status, ignoring any signal. */
        int run(Interruption interruption) throws E;
    }

    /**
     * Runs the work of a command.
     *
     * @param answer sentence to print if a signal arrives before the work calls {@link #stopping}
     * @return the exit status
     */
    public static <E extends Exception> int during(CommandSpec command, String answer, Work<E> work) throws E {
        try (Interruption interruption = new Interruption(command.commandLine().getErr(), answer)) {
            return interruption.exitStatus(work.run(interruption));
        }
    }

    private void register() {
        for (Map.Entry<String, Integer> signal : SIGNALS.entrySet()) {
            Object before = Signals.handle(signal.getKey(), () -> onSignal(ENDED_BY_SIGNAL + signal.getValue()));
            previousHandlers.put(signal.getKey(), before);
        }
    }

    /**
     * Changes what the first signal does: the command stops in an orderly way.
     *
     * @param message sentence to print then
     * @param action makes the command finish soon; called immediately if a signal has already arrived
     */
    public void stopping(String message, Runnable action) {
        awaitReady();
        boolean late;
        synchronized (this) {
            answer = message;
            stop = action;
            late = status != 0;
        }
        if (late) {
            action.run();
        }
    }

    /** Changes the sentence printed when a signal ends the process. */
    public void exiting(String message) {
        stopping(message, this::exit);
    }

    private void onSignal(int signalStatus) {
        Runnable first;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            if (status != 0) {
                if (now - signalNanos >= ECHO_NANOS) {
                    Runtime.getRuntime().halt(signalStatus);
                }
                return;
            }
            status = signalStatus;
            signalNanos = now;
            first = stop;
            err.println((Console.showsProgress() ? "\r\u001b[K" : "") + answer);
            err.flush();
        }
        enforceTimeLimit();
        first.run();
    }

    /**
     * Ends the process if the command has not finished within this time after a signal.
     *
     * @param left sentence about what may be left behind, and how to remove it
     */
    public void within(Duration limit, String left) {
        synchronized (this) {
            timeLimit = limit;
            leftBehind = left;
        }
    }

    private void enforceTimeLimit() {
        Duration limit;
        synchronized (this) {
            limit = timeLimit;
        }
        if (limit != null) {
            Thread.ofPlatform().daemon().name("last resort").start(() -> {
                LockSupport.parkNanos(limit.toNanos());
                synchronized (this) {
                    if (!closed) {
                        err.println("Gave up after " + limit.toSeconds() + " s. " + leftBehind);
                        err.flush();
                        Runtime.getRuntime().halt(status);
                    }
                }
            });
        }
    }

    private void exit() {
        if (registration != null) {
            System.exit(exitStatus(Exit.OK));
        }
    }

    /** Returns false for that of {@linkplain #ofPart a part}. */
    public boolean hearsSignals() {
        return registration != null;
    }

    /** Returns true if a signal asked the command to stop. */
    public synchronized boolean isAsked() {
        return status != 0;
    }

    /**
     * Exit status of the command: that of the signal if one arrived, such as 130 after Ctrl-C, otherwise the given one.
     */
    public synchronized int exitStatus(int otherwise) {
        return status != 0 && !keepsStatus ? status : otherwise;
    }

    /** Says that the result is complete, so that the first signal no longer changes the exit status. */
    public synchronized void keepExitStatus() {
        keepsStatus = true;
    }

    /** Waits until signals are handled; before that, a signal ends the process silently. */
    void awaitReady() {
        try {
            if (registration != null) {
                registration.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restores the previous handling of signals. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        awaitReady();
        previousHandlers.forEach(Signals::restore);
    }
}
