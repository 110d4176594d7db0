package dev.drydock.cli.play;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;

/**
 * Holds back what a plug-in prints while this thread plays it. The player runs steps ahead of the one that it shows, and runs
 * them again, so the lines would come early and many times.
 */
final class HeldPrints implements AutoCloseable {
    private static final String NOTE = "The plug-in's output is not shown, because the player runs each step several"
            + " times; call explain(\"text\") to show a line at its step.";

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final Consumer<String> notes;
    private volatile Thread player = Thread.currentThread();
    private boolean hasHeld;
    private boolean isMentioned;

    /** Replaces the standard streams. Writers that were made of them before still get through. */
    HeldPrints(Consumer<String> notes) {
        this.notes = notes;
        System.setOut(before(out));
        System.setErr(before(err));
    }

    private PrintStream before(PrintStream target) {
        OutputStream filter = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                if (Thread.currentThread().equals(player)) {
                    hasHeld = true;
                } else {
                    target.write(bytes, offset, length);
                }
            }
        };
        return new PrintStream(filter, true, target.charset());
    }

    /** Says that something was held back, if it was, and only once. */
    void mention() {
        if (hasHeld && !isMentioned) {
            isMentioned = true;
            notes.accept(NOTE);
        }
    }

    @Override
    public void close() {
        player = null;
        System.setOut(out);
        System.setErr(err);
        mention();
    }
}
