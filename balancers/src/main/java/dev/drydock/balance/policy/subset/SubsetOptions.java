package dev.drydock.balance.policy.subset;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;

/**
 * The options of the policies in which each balancer uses a subset of a fixed size.
 *
 * @param size number of servers that a balancer uses, at least 1; all servers if there are no more
 * @param choice how it chooses among them
 */
public record SubsetOptions(
        @About("Number of servers that each balancer uses.") @Range(min = 1)
        int size,

        @About("Choice among these servers: random, two-choices or least-outstanding, by the balancer's own"
                + " requests.")
        Choice choice) {
    public SubsetOptions {
        Bounds.check(SubsetOptions.class, size, choice);
    }
}
