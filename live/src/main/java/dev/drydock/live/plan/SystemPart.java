package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Optional;

/**
 * A program of a real system: one of its nodes, or an agent beside a server or a balancer.
 *
 * @param number of the node, from 1; {@value #AGENT} for an agent
 * @param name by which the system knows it
 * @param at where it listens
 * @param nodes where the system's nodes listen, ordered by number
 * @param folder for its data, which survives restarts
 * @param heapBytes for a program in Java
 * @param links through which it reaches the other nodes; empty if it reaches them directly
 */
public record SystemPart(
        SystemPlan system,
        int number,
        String name,
        Ports at,
        List<Ports> nodes,
        String folder,
        long heapBytes,
        Optional<StreamLinks> links)
        implements ProcessPart {
    /** The number of every agent. */
    public static final int AGENT = 0;

    public SystemPart {
        nodes = List.copyOf(nodes);
    }

    /**
     * The addresses of a program; {@code peer} and {@code other} are on one host.
     *
     * @param other for a system that needs a third: ZooKeeper's elections, the calls of a Consul server, the DNS of a
     *     Consul agent
     */
    public record Ports(Address client, Address peer, Address other) {}

    /** Returns true if it is a node of the system's group. */
    @JsonIgnore
    public boolean isNode() {
        return number != AGENT;
    }
}
