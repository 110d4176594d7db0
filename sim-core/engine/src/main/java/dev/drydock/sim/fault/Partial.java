package dev.drydock.sim.fault;

import dev.drydock.protocol.About;
import java.util.Locale;

/**
 * Named partial partitions: the links that remain between the nodes, in the order of their numbers. Cloud networks have
 * failed in these shapes, and protocols have lost liveness under them (Alfatafta et al., "Toward a Generic Fault
 * Tolerance Technique for Partial Network Partitioning", OSDI 2020; Jepsen's nemeses).
 */
@About("a partial topology")
public enum Partial {
    /** Two halves, connected only through one node in the middle. */
    BRIDGE,
    /** Each node reaches only its two neighbours; the last node is a neighbour of the first. */
    RING,
    /** Each node reaches only the next one, and the last one reaches the first. */
    ONE_WAY_RING,
    /** Each node reaches only its neighbours; the two at the ends have one. */
    CHAIN,
    /** The leader is cut off from all other nodes. */
    ISOLATED_LEADER;

    /** Returns the name in scenario files, such as {@code one-way-ring}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * True if messages from one node to another arrive.
     *
     * @param from index of the sender, from 0
     * @param to index of the receiver, another node
     * @param nodes number of nodes
     * @param leader index of the leader, or -1
     */
    public boolean connects(int from, int to, int nodes, int leader) {
        return switch (this) {
            case BRIDGE -> {
                int middle = nodes / 2;
                yield from == middle || to == middle || from < middle == to < middle;
            }
            case RING -> (from + 1) % nodes == to || (to + 1) % nodes == from;
            case ONE_WAY_RING -> (from + 1) % nodes == to;
            case CHAIN -> Math.abs(from - to) == 1;
            case ISOLATED_LEADER -> from != leader && to != leader;
        };
    }
}
