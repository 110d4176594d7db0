package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Waits for the nodes of a group that start their elections before the trial begins.
 *
 * @param system its name in sentences
 * @param untilNanos when the waiting fails, by {@link System#nanoTime}
 */
record Settling(Processes processes, List<String> nodes, String system, long untilNanos) {
    private static final long LOOK_MILLIS = 100;

    /**
     * Waits until all nodes follow one leader.
     *
     * @throws FleetException if that takes too long
     */
    void awaitLeader() throws InterruptedException {
        await(this::hasLeader, () -> system + " did not elect a leader in time" + lastOutput(nodes));
    }

    void await(BooleanSupplier condition, Supplier<String> failure) throws InterruptedException {
        if (!comesTrue(condition)) {
            throw new FleetException(failure.get());
        }
    }

    /** Waits for a condition; returns false if the time runs out first. */
    boolean comesTrue(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - untilNanos > 0) {
                return false;
            }
            Thread.sleep(LOOK_MILLIS);
        }
        return true;
    }

    boolean hasLeader() {
        return processes.leader(nodes) != null
                && nodes.stream().filter(processes::follows).count() == nodes.size() - 1;
    }

    /** Returns the end of a message, with the last line of the first of these processes that has written any. */
    String lastOutput(List<String> names) {
        for (String name : names) {
            List<String> lines = processes.container(name).lastErrors();
            if (!lines.isEmpty()) {
                return "; the last output of " + name + ": " + lines.getLast();
            }
        }
        return "";
    }
}
