package dev.drydock.live.plan;

import java.util.List;
import java.util.SortedMap;

/**
 * The links from one node of a real system to the others.
 *
 * <p>On every node, node i has the loopback address 127.0.1.i, where either its program or a proxy for it listens. So
 * an address that a node announces is right wherever it is used, and no connection goes past the proxies.
 *
 * @param hosts the address of each node on the run's network, ordered by number
 * @param ports on which nodes listen for each other
 * @param to the conditions towards each other node, by its number
 */
public record StreamLinks(List<String> hosts, List<Integer> ports, SortedMap<Integer, LinkPlan> to) {
    public StreamLinks {
        hosts = List.copyOf(hosts);
        ports = List.copyOf(ports);
    }

    /** Returns the address by which all nodes know a port of this one. */
    public static Address announced(int node, int port) {
        return new Address("127.0.1." + node, port);
    }
}
