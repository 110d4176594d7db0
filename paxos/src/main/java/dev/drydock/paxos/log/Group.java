package dev.drydock.paxos.log;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeLists;
import java.util.List;

/**
 * The nodes of a group. Every node is proposer, acceptor and learner.
 *
 * @param self this node
 * @param members all nodes, in ascending order
 * @param peers all nodes except this one
 */
public record Group(NodeId self, List<NodeId> members, List<NodeId> peers) {

    /** Returns the group as seen by one of its nodes. */
    public static Group of(NodeId self, List<NodeId> members) {
        return new Group(
                self,
                List.copyOf(members),
                members.stream().filter(member -> !member.equals(self)).toList());
    }

    /** Whether a node is a member other than this one. */
    public boolean isPeer(NodeId node) {
        return node.number() != self.number() && NodeLists.has(members, node);
    }

    /** Sends one message to all other members. */
    public <M extends Message> void broadcast(M message, Effects<M> effects) {
        for (int place = 0; place < peers.size(); place++) {
            effects.send(peers.get(place), message);
        }
    }

    /** Number of nodes. */
    public int size() {
        return members.size();
    }

    /** The smallest number of nodes that is more than half of them. */
    public int majority() {
        return members.size() / 2 + 1;
    }
}
