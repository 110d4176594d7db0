package dev.drydock.cli.explore;

import dev.drydock.check.explore.Watchdog;
import dev.drydock.cli.terminal.Console;
import dev.drydock.scenario.run.TooLittleMemory;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a search, shows its progress on standard error, and ends it for time, memory or Ctrl-C. */
final class Watch {
    private static final long REDRAW_EVERY_NANOS = Duration.ofMillis(200).toNanos();
    private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();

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
    private final Watchdog watchdog = new Watchdog(Watchdog.PATIENCE);
    private long shown = began;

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
        watchdog.alive();
        return reason == null;
    }

    /** Takes note that a failure is being reduced, which only a signal ends early, and returns true after one. */
    boolean endsReduction() {
        progress = () -> "found a failure; reducing it";
        watchdog.alive();
        return reason == Reason.INTERRUPTED;
    }

    Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** Says what ended the search, and what would let it go further. */
    String words(Reason why) {
        return switch (why) {
            case TIME -> "time ran out";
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
        try {
            return watchdog.run(search, this::show);
        } finally {
            if (!quiet && Console.showsProgress()) {
                err.print("\r\u001b[K");
                err.flush();
            }
        }
    }

    private void show() {
        long now = System.nanoTime();
        if (quiet
                || progress == null
                || now - shown < (Console.showsProgress() ? REDRAW_EVERY_NANOS : LINE_EVERY_NANOS)) {
            return;
        }
        String line = String.format(Locale.ROOT, "%s, %.0f s", progress.get(), seconds());
        err.print(Console.showsProgress() ? "\r\u001b[K" + line : line + "\n");
        err.flush();
        shown = now;
    }

    /** Returns why fewer schedules ran than were asked for. The time limit is the normal end of an unlimited search. */
    Optional<Reason> earlyStop(long schedules, long wanted) {
        return reason().filter(why -> schedules < wanted && (why != Reason.TIME || wanted < Long.MAX_VALUE));
    }
}
