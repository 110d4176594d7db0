package dev.drydock.cli.explore;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.TooLittleMemory;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs a search, shows its progress on standard error, and ends it for time, memory or Ctrl-C. */
final class Watch {
    private static final long TICK_MILLIS = 200;
    private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();
    /** A search asks whether to go on many times a second. */
    private static final long HANGS_AFTER_NANOS = Duration.ofSeconds(30).toNanos();

    /** Why a search was stopped. */
    enum Reason {
        TIME,
        MEMORY,
        INTERRUPTED
    }

    private final PrintWriter err;
    private final boolean quiet;
    private final Duration time;
    private final MemoryGauge memory;
    private final long began = System.nanoTime();
    private volatile Reason reason;
    private volatile Supplier<String> progress;
    private volatile long asked = began;

    /** @param time null for no limit */
    Watch(PrintWriter err, boolean quiet, Duration time, MemoryGauge memory) {
        this.err = err;
        this.quiet = quiet;
        this.time = time;
        this.memory = memory;
    }

    void interrupt() {
        reason = Reason.INTERRUPTED;
    }

    /** Takes note of the progress, and returns false if the search must stop. */
    boolean goesOn(Supplier<String> words) {
        progress = words;
        if (reason == null && time != null && System.nanoTime() - began >= time.toNanos()) {
            reason = Reason.TIME;
        } else if (reason == null && memory.isFull()) {
            reason = Reason.MEMORY;
        }
        asked = System.nanoTime();
        return reason == null;
    }

    Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** Says what ended the search, and what would let it go further. */
    String words(Reason why) {
        return switch (why) {
            case TIME -> "the time is up";
            case INTERRUPTED -> "it was interrupted";
            case MEMORY ->
                memory.isAllThereIs()
                        ? "the memory is full (" + TooLittleMemory.setting() + " gives more)"
                        : "it needs more than --memory allows";
        };
    }

    double seconds() {
        return (System.nanoTime() - began) / 1e9;
    }

    /** Returns the result of a search, which runs in a thread of its own so that a step without end is noticed. */
    <T> T run(Supplier<T> search) {
        FutureTask<T> task = new FutureTask<>(search::get);
        Thread.ofPlatform().daemon().name("explore").start(task);
        long shown = began;
        try {
            while (true) {
                try {
                    return task.get(TICK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException running) {
                    checkAlive();
                    shown = show(shown);
                }
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        } finally {
            if (!quiet && Console.showsProgress()) {
                err.print("\r\u001b[K");
                err.flush();
            }
        }
    }

    private long show(long last) {
        long now = System.nanoTime();
        if (quiet || progress == null || (!Console.showsProgress() && now - last < LINE_EVERY_NANOS)) {
            return last;
        }
        String line = String.format(Locale.ROOT, "%s, %.0f s", progress.get(), seconds());
        err.print(Console.showsProgress() ? "\r\u001b[K" + line : line + "\n");
        err.flush();
        return now;
    }

    /** Gives up if the search should have stopped long ago, and is still in the code of a plug-in. */
    private void checkAlive() {
        long now = System.nanoTime();
        boolean isDue = reason != null || (time != null && now - began >= time.toNanos());
        if (!isDue || now - asked < HANGS_AFTER_NANOS) {
            return;
        }
        Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .filter(frame -> Protocols.PLUG_INS.equals(frame.getClassLoaderName()))
                .findFirst()
                .ifPresent(frame -> {
                    throw new EnvironmentException(
                            "the search has made no progress for 30 s. A step must return, but one"
                                    + " seems to run for ever in " + frame.getClassName() + "." + frame.getMethodName()
                                    + " ("
                                    + frame.getFileName() + ":" + frame.getLineNumber() + ")");
                });
    }
}
