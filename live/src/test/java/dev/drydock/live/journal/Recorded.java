package dev.drydock.live.journal;

import dev.drydock.live.journal.NodeJournal.Listener;
import dev.drydock.live.service.HangGuard;
import java.util.ArrayList;
import java.util.List;

/** Records what a journal reports. */
final class Recorded implements Listener {
    private final List<String> failures = new ArrayList<>();
    private long durable;

    @Override
    public synchronized void durable(long number) {
        durable = number;
        notifyAll();
    }

    @Override
    public synchronized void failed(String why) {
        failures.add(why);
        notifyAll();
    }

    /** Returns the number of the last durable write. */
    synchronized long durable() {
        return durable;
    }

    /** Returns the reported failures. */
    synchronized List<String> failures() {
        return List.copyOf(failures);
    }

    /** Waits until a write is durable. */
    synchronized void awaitDurable(long number) throws InterruptedException {
        long end = System.nanoTime() + HangGuard.NANOS;
        while (durable < number) {
            require(end, "write " + number + " is not durable, but " + durable + "; failures: " + failures);
            wait(100);
        }
    }

    /** Waits until something has failed. */
    synchronized void awaitFailure() throws InterruptedException {
        long end = System.nanoTime() + HangGuard.NANOS;
        while (failures.isEmpty()) {
            require(end, "nothing failed");
            wait(100);
        }
    }

    private static void require(long end, String otherwise) {
        if (System.nanoTime() > end) {
            throw new AssertionError(otherwise);
        }
    }
}
