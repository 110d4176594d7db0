package dev.drydock.paxos.multi.membership;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.NodeLists;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The known configurations of the next slot and of later ones. A configuration chosen in slot i takes effect at slot i
 * + alpha ("Paxos Made Simple", section 3). So a node that knows the chosen values up to slot i knows the acceptors of
 * all slots up to i + alpha.
 *
 * @param inOrder by their first slots; at least one
 */
public record Configurations(List<Configuration> inOrder) {
    public Configurations {
        inOrder = List.copyOf(inOrder);
    }

    /** Returns the configurations of a new group with these members. */
    public static Configurations initial(List<NodeId> members) {
        return new Configurations(List.of(new Configuration(1, members, List.of())));
    }

    /** Returns the acceptors of a slot, which must not be before the first known configuration. */
    public List<NodeId> at(long slot) {
        for (int place = inOrder.size() - 1; place > 0; place--) {
            if (inOrder.get(place).from() <= slot) {
                return inOrder.get(place).members();
            }
        }
        return inOrder.get(0).members();
    }

    /** The acceptors in effect: those of the next slot. */
    public List<NodeId> current() {
        return inOrder.get(0).members();
    }

    /** The last known configuration. */
    public Configuration latest() {
        return inOrder.get(inOrder.size() - 1);
    }

    /** Whether the next slot and all later ones have the same known configuration. */
    public boolean settled() {
        return inOrder.size() == 1;
    }

    /** Whether a node is an acceptor of the next slot or of a later one. */
    public boolean include(NodeId node) {
        for (int place = 0; place < inOrder.size(); place++) {
            if (NodeLists.has(inOrder.get(place).members(), node)) {
                return true;
            }
        }
        return false;
    }

    /** Returns all acceptors of the next slot or of later ones, except this node, in ascending order. */
    public List<NodeId> others(NodeId self) {
        TreeSet<NodeId> all = new TreeSet<>();
        inOrder.forEach(configuration -> all.addAll(configuration.members()));
        all.remove(self);
        return List.copyOf(all);
    }

    /** Returns these and other acceptors from a slot on. */
    public Configurations with(long from, List<NodeId> members, List<RequestId> requests) {
        if (latest().from() >= from) {
            return this;
        }
        List<Configuration> more = new ArrayList<>(inOrder);
        more.add(new Configuration(from, members, requests));
        return new Configurations(more);
    }

    /** Returns these without the configurations that apply only to slots before this one, which is the next. */
    public Configurations from(long slot) {
        int superseded = 0;
        while (superseded + 1 < inOrder.size() && inOrder.get(superseded + 1).from() <= slot) {
            superseded++;
        }
        return superseded == 0 ? this : new Configurations(inOrder.subList(superseded, inOrder.size()));
    }

    /** The approximate size in a message or on disk, in bytes. */
    public int bytes() {
        return inOrder.stream()
                .mapToInt(configuration -> 8
                        + 4 * configuration.members().size()
                        + 16 * configuration.requests().size())
                .sum();
    }
}
