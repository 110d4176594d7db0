package dev.drydock.cli.live;

import dev.drydock.cli.terminal.Interruption;
import dev.drydock.scenario.live.LiveTrials;
import dev.drydock.scenario.run.Runner;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Reacts to signals during a live run, depending on its phase. */
final class LiveStop {
    /** Maximum time to collect results. */
    private static final Duration COLLECTING = Duration.ofSeconds(15);

    /** Maximum time from the signal to the end of the program. */
    private static final Duration ALL = Duration.ofSeconds(40);

    private static final String AGAIN = " Press Ctrl-C again to exit immediately.";

    private final Interruption interruption;

    LiveStop(Interruption interruption) {
        this.interruption = interruption;
        interruption.within(ALL, "To remove remaining containers, run drydock live clean.");
    }

    boolean isAsked() {
        return interruption.isAsked();
    }

    /** Preparation: a signal interrupts this thread, as there is nothing to save yet. */
    void whilePreparing() {
        Thread preparing = Thread.currentThread();
        interruption.stopping("Stopping before anything was measured ..." + AGAIN, preparing::interrupt);
    }

    /** Measurement: a signal ends the load, and the results so far are collected. */
    void whileMeasuring(Runner runner, LiveTrials trials) {
        // Clears the flag of a signal that arrived before; stopping() handles it.
        var unused = Thread.interrupted();
        interruption.stopping("Stopping: collecting results, removing containers ..." + AGAIN, () -> {
            runner.stop();
            trials.stop();
            Thread.ofPlatform().daemon().name("collecting").start(() -> {
                LockSupport.parkNanos(COLLECTING.toNanos());
                trials.giveUp();
            });
        });
    }

    /** Comparison: a signal skips it; the measurements are already complete. */
    void whileComparing(Runner simulator) {
        interruption.stopping("Stopping without a comparison: writing results ..." + AGAIN, simulator::abandon);
    }
}
