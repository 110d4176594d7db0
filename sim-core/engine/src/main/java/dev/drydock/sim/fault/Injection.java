package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import java.util.List;

/**
 * A fault that has begun, with what was drawn for it.
 *
 * @param endNanos when it is due to end; {@link Long#MAX_VALUE} if never
 * @param selected the nodes of its selectors, in the order in which it chose them; for a partition, then the other nodes;
 *     for a ring of majorities, pairs of the senders that a node cannot hear and that node
 */
public record Injection(long atNanos, long endNanos, Fault fault, List<List<NodeId>> selected) {}
