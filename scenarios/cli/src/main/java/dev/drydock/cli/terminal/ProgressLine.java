package dev.drydock.cli.terminal;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.scenario.run.RunProgress;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/**
 * Progress of a run on standard error: a bar on a terminal, otherwise an occasional line. Stored trials take next to no
 * time, so the estimate goes by the trials that have to be simulated, as long as there are any.
 */
public final class ProgressLine implements RunProgress, AutoCloseable {
    private static final long LINE_EVERY_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** The bar counts its colour codes as text, and cuts off that much at the end. */
    private static final String CUT_OFF = " ".repeat(5);

    private final LongSupplier clock;
    private final PrintWriter err;
    private final boolean quiet;
    private final boolean grows;
    private final Countdown simulating = new Countdown();
    private final Countdown merging = new Countdown();
    private String name = "";
    private ProgressBar bar;
    private String skipping = "";
    private final long started;
    private long lastLine;
    private long lastDone;

    /** Of trials that run at once, the first is shown, for as long as it reports. */
    private int shownTrial;

    private long lastReport;
    private boolean repeats;
    private boolean closed;

    ProgressLine(PrintWriter err, boolean quiet, boolean grows, LongSupplier clock) {
        this.clock = clock;
        this.started = clock.getAsLong();
        this.lastLine = started;
        this.lastDone = started;
        this.lastReport = started - SECOND;
        this.err = err;
        this.quiet = quiet;
        this.grows = grows;
    }

    /**
     * Creates a bar if standard error is a terminal, otherwise lines.
     *
     * @param quiet true to show nothing
     * @param grows true if further trials may be planned
     */
    public static ProgressLine of(PrintWriter err, boolean quiet, boolean grows) {
        return new ProgressLine(err, quiet, grows, System::nanoTime);
    }

    /** Lets the bar begin with these words, unless they are empty. */
    public ProgressLine named(String words) {
        name = words;
        return this;
    }

    /** Sets the option that skips the second run of a trial; empty if there is none. */
    public ProgressLine skippedBy(String option) {
        skipping = option;
        return this;
    }

    /** Shows the simulated time, unless trials end often enough to show the progress. */
    @Override
    public synchronized void within(int trial, long nanos, long durationNanos, boolean again) {
        long now = clock.getAsLong();
        if (quiet || closed || (trial > shownTrial && now - lastReport < SECOND)) {
            return;
        }
        shownTrial = trial;
        lastReport = now;
        if (again && !repeats) {
            repeats = true;
            announceSecondRun(trial, now);
        }
        if (bar != null && now - lastDone >= SECOND) {
            bar.setExtraMessage(nanos / SECOND + (again ? " s, second run" : " s simulated") + CUT_OFF);
        } else if (bar == null && now - Math.max(lastLine, lastDone) >= LINE_EVERY_NANOS) {
            lastLine = now;
            err.println("Trial " + trial + (again ? ", second run: " : ": ") + nanos / SECOND + " s"
                    + (nanos < durationNanos
                            ? " of " + TimeText.seconds(durationNanos) + " simulated"
                            : " simulated; the load has ended, and the last checks follow"));
            err.flush();
        }
    }

    private void announceSecondRun(int trial, long now) {
        if (now - started >= LINE_EVERY_NANOS) {
            lastLine = now;
            err.print((bar == null ? "" : "\r\u001b[K")
                    + Console.wrapped(
                            "Trial " + trial + " is running a second time, to check that it is deterministic."
                                    + (skipping.isEmpty() ? "" : " To skip that, add " + skipping + "."),
                            ""));
            err.flush();
        }
    }

    /** The bar appears once the trials are planned, below what is said about them. */
    @Override
    public synchronized void toSimulate(int left) {
        simulating.note(clock.getAsLong(), left);
        if (bar == null && !closed && !quiet && Console.showsProgress()) {
            bar = bar(Math.max(1, left)).setExtraMessage(CUT_OFF);
        }
    }

    private ProgressBar bar(int trials) {
        PrintStream stream = System.err;
        return new ProgressBarBuilder()
                .setTaskName(!name.isEmpty() ? name : grows ? "Running, more may follow" : "Running")
                .setInitialMax(trials)
                .setUpdateIntervalMillis(100)
                .continuousUpdate()
                .setUnit(" trials", 1)
                .setEtaFunction(state -> left())
                .setStyle(ProgressBarStyle.COLORFUL_UNICODE_BAR)
                .setConsumer(new ConsoleProgressBarConsumer(stream, Console.width() - 1))
                .clearDisplayOnFinish()
                .build();
    }

    private Optional<Duration> left() {
        return (simulating.isRunning() ? simulating : merging).left();
    }

    @Override
    public synchronized void done(int done, int all) {
        long now = clock.getAsLong();
        lastDone = now;
        merging.note(now, all - done);
        if (bar != null) {
            bar.setExtraMessage(CUT_OFF);
            bar.maxHint(all);
            bar.stepTo(done);
        } else if (!quiet && now - lastLine >= LINE_EVERY_NANOS && done < all) {
            lastLine = now;
            err.println(done + " of " + all + " trials"
                    + left().map(time -> ", about " + text(time) + " left").orElse("")
                    + (grows ? "; the precision may need more" : ""));
            err.flush();
        }
    }

    private static String text(Duration time) {
        long seconds = Math.max(1, time.toSeconds());
        return seconds < 120
                ? seconds + " s"
                : seconds < 7_200 ? time.toMinutes() + " min" : time.toHours() + " h " + time.toMinutesPart() + " min";
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (bar != null) {
            bar.close();
        }
    }
}
