package dev.drydock.balance.policy;

import dev.drydock.balance.metric.WorkAt;
import dev.drydock.protocol.balance.Policy;

/**
 * The oracle: it knows the usual speed and remaining work of every server and the size of the request, and chooses the
 * server that would finish the request first. Ties are broken at random. What it knows is never out of date, but it does
 * not see faults, noise or pauses change a speed.
 *
 * <p>What it bounds: with equal FIFO servers of one core, one balancer and no latency, requests start as in a
 * single queue for all servers, and no policy that ignores the size of the arriving request has a lower mean wait, for
 * independent sizes (Daley, "Certain Optimality Properties of the First-Come First-Served Discipline for G/G/s Queues",
 * 1987). Elsewhere it is a yardstick and not a bound: for highly variable sizes {@link SizeInterval} can be better,
 * because it keeps small requests from waiting behind large ones (Harchol-Balter, Scheller-Wolf and Young, "Surprising
 * Results on Task Assignment in Server Farms with High-Variability Workloads", 2009); with servers of different speeds,
 * or that share or reorder, waiting can pay off; and it chooses for each request alone.
 */
public final class Clairvoyant {
    private Clairvoyant() {}

    /** Creates the policy of one balancer. */
    public static Policy policy() {
        return new Least(new WorkAt(), true, " (the oracle, which knows all work and the usual speeds)");
    }

    /** Provides the policy. */
    public static final class Provider extends PolicyOffer<NoOptions> {
        public Provider() {
            super(
                    "clairvoyant",
                    "the oracle: knows all work and usual speeds, and picks the server that would finish first",
                    "Daley, Certain Optimality Properties of the First-Come First-Served Discipline for G/G/s Queues, "
                            + "Stochastic Processes and their Applications 25, 1987, section 2",
                    new NoOptions(),
                    (options, setup) -> policy());
            weights(Policy.Weights.IGNORED);
            hears(Policy.Hears.WORK);
        }

        @Override
        public boolean isOracle() {
            return true;
        }
    }
}
