package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.random.Distribution;
import java.util.List;

/**
 * An upgrade of machines in turn: each is drained, switched off for a while, and activated again before the next is
 * drained.
 *
 * @param at time from the start of the run
 * @param machines in the order of the upgrade
 * @param takes how long a machine is off once it is empty
 * @param atOnce number of machines that may be drained or off at the same time
 */
public record PlannedUpgrade(Distribution at, List<Integer> machines, Distribution takes, int atOnce) {

    /** @throws IllegalArgumentException with a message for the user */
    public PlannedUpgrade {
        machines = List.copyOf(machines);
        if (machines.isEmpty() || atOnce < 1) {
            throw new IllegalArgumentException(
                    "an upgrade must include at least one machine, and at least one at a time");
        }
    }
}
