package dev.drydock.cli.terminal;

import dev.drydock.scenario.run.RunProgress;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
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

    private final PrintWriter err;
    private final boolean quiet;
    private final boolean grows;
    private final Countdown simulating = new Countdown();
    private final Countdown merging = new Countdown();
    private String name = "";
    private ProgressBar bar;
    private long lastLine = System.nanoTime();

    private ProgressLine(PrintWriter err, boolean quiet, boolean grows) {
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
        return new ProgressLine(err, quiet, grows);
    }

    /** Lets the bar begin with these words, unless they are empty. */
    public ProgressLine named(String words) {
        name = words;
        return this;
    }

    /** The bar appears once the trials are planned, below what is said about them. */
    @Override
    public synchronized void toSimulate(int left) {
        simulating.note(System.nanoTime(), left);
        if (bar == null && !quiet && Console.showsProgress()) {
            bar = bar(Math.max(1, left));
        }
    }

    private ProgressBar bar(int trials) {
        PrintStream stream = System.err;
        return new ProgressBarBuilder()
                .setTaskName(!name.isEmpty() ? name : grows ? "Running, more may follow" : "Running")
                .setInitialMax(trials)
                .setUpdateIntervalMillis(100)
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
        long now = System.nanoTime();
        merging.note(now, all - done);
        if (bar != null) {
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
        if (bar != null) {
            bar.close();
        }
    }
}
