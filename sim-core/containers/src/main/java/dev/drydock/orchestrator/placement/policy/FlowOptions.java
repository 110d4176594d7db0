package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/**
 * Cost of a place, and number of containers placed together.
 *
 * @param load weight of how full the machine becomes
 * @param peers weight of each replica of the same group already on the machine
 * @param price weight of the machine's cost per hour, multiplied by the share of it that is taken
 * @param batch number of containers that one flow places at most
 */
public record FlowOptions(
        @About("Weight of how full a machine becomes, by its fullest resource.") @Range(min = 0, max = 1e6)
        double load,

        @About("Weight of each replica of the same group on the machine.") @Range(min = 0, max = 1e6)
        double peers,

        @About("Weight of the machine's cost per hour, multiplied by the share of it that is taken.")
        @Range(min = 0, max = 1e6)
        double price,

        @About("Largest number of containers that one flow places.") @Range(min = 1, max = 100_000)
        int batch) {

    /** @throws IllegalArgumentException with a message for the user */
    public FlowOptions {
        Bounds.check(FlowOptions.class, load, peers, price, batch);
    }
}
