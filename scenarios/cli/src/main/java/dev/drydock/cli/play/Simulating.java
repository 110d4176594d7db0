package dev.drydock.cli.play;

import dev.drydock.cli.terminal.Console;
import java.io.PrintWriter;

/** Shows how far a trial has been simulated, if that takes long and standard error is a terminal. */
final class Simulating implements AutoCloseable {
    private static final long EVERY_NANOS = 300_000_000;
    private static final int PERCENT = 100;

    private final PrintWriter err;
    private long last = System.nanoTime();
    private boolean isShown;

    Simulating(PrintWriter err) {
        this.err = err;
    }

    /** True if it is time to show something. */
    boolean isDue() {
        return Console.showsProgress() && System.nanoTime() - last > EVERY_NANOS;
    }

    void show(double share) {
        last = System.nanoTime();
        isShown = true;
        err.print("\rSimulating the trial: " + (int) (share * PERCENT) + "%");
        err.flush();
    }

    @Override
    public void close() {
        if (isShown) {
            err.print("\r" + " ".repeat(30) + "\r");
            err.flush();
        }
    }
}
