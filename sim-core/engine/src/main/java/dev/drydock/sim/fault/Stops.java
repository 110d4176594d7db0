package dev.drydock.sim.fault;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The crashes and pauses in effect in a group. A node stays down or frozen until the last of them ends. */
final class Stops {
    private final NodeMeans group;
    /** As far as faults decide them. */
    private final SortedMap<NodeId, Life> lives = new TreeMap<>();

    Stops(NodeMeans group) {
        this.group = group;
        group.nodes().forEach(node -> lives.put(node, new Life()));
    }

    /** Adds or removes a reason, and returns the nodes whose hold begins or ends with that. */
    List<NodeId> set(List<NodeId> nodes, Hold hold, Object reason, boolean applies) {
        return nodes.stream()
                .filter(node -> lives.get(node).set(hold, reason, applies))
                .toList();
    }

    /** Leaves out the nodes that are down only because nothing has started them. */
    List<NodeId> inService(List<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> group.state(node) != NodeMeans.State.DOWN
                        || lives.get(node).is(Hold.DOWN)
                        || group.isKeptDown(node))
                .toList();
    }

    /** Starts the nodes that no crash keeps down. Those under a pause are frozen at once. */
    void start(List<NodeId> nodes) {
        List<NodeId> free =
                nodes.stream().filter(node -> !lives.get(node).is(Hold.DOWN)).toList();
        group.start(free);
        List<NodeId> frozen =
                free.stream().filter(node -> lives.get(node).is(Hold.FROZEN)).toList();
        if (!frozen.isEmpty()) {
            group.pause(frozen);
        }
    }

    /** Restarts nodes, which ends their crashes and pauses. */
    void restart(List<NodeId> nodes) {
        for (NodeId node : nodes) {
            lives.put(node, new Life());
        }
        group.restart(nodes);
    }
}
