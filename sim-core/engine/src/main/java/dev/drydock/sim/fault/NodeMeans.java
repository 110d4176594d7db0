package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The view of a group that faults need, and the means to damage its nodes. The simulator applies them to simulated
 * nodes, the conductor of a live run to processes. Lasting damage is always passed as a whole: the combination of all
 * faults in effect.
 */
public interface NodeMeans {

    /** The state of a node. */
    enum State {
        /** Crashed, or never started. */
        DOWN,
        /** Stopped by its protocol or its disk. */
        HALTED,
        STARTING,
        PAUSED,
        RUNNING;

        /** True if the node has started, paused or not. */
        public boolean isUp() {
            return this == PAUSED || this == RUNNING;
        }
    }

    /** Returns all nodes, members or not, in the order of their numbers. */
    List<NodeId> nodes();

    /** Returns the number of the node with this name, or of all nodes at the place with this name. */
    SortedSet<Integer> named(String name);

    /** Returns the nodes that a name in a fault means. Some means accept texts that choose at random. */
    default List<NodeId> select(String text, Randomness random) {
        return named(text).stream().map(NodeId::new).toList();
    }

    /** Returns the name of a node in faults and their reports. */
    default String name(NodeId node) {
        return node.toString();
    }

    State state(NodeId node);

    /** True if something keeps a node down for now, such as its container or its machine. */
    default boolean isKeptDown(NodeId node) {
        return false;
    }

    /** Returns the running leader with the highest term. */
    Optional<NodeId> leader();

    /** Returns the leader, or the node that acts like one among guests that report none. */
    default Optional<NodeId> presumedLeader() {
        return leader();
    }

    /** True if a node may be a member of the group. */
    boolean isMember(NodeId node);

    /** True if a node receives the log without a vote; it then counts neither as a member nor as a spare. */
    default boolean isLearner(NodeId node) {
        return false;
    }

    /** Returns the smallest number of members that the group can have, whatever its operator does. */
    int leastMembers();

    /**
     * Stops nodes at once, and keeps them down until {@link #start}; they lose whatever was not durable.
     *
     * @param torn whether the write in progress is cut in the middle
     */
    void crash(List<NodeId> nodes, boolean torn);

    /** Stops nodes at once, and empties their disks. */
    void wipe(List<NodeId> nodes);

    /** Starts the given nodes that are down, as soon as nothing else keeps them down. */
    void start(List<NodeId> nodes);

    /** Stops the given nodes that are up, ends their pauses, then starts all of them. */
    void restart(List<NodeId> nodes);

    /** Freezes nodes. */
    void pause(List<NodeId> nodes);

    /** Resumes paused nodes. */
    void resume(List<NodeId> nodes);

    /** Damages each node by its own amount. */
    void damage(Damage damage, SortedMap<NodeId, Double> amounts);

    /** Sets the nodes that each of these nodes cannot reach; its links to all others work. */
    void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable);

    /** Sets how much worse the whole network is than without faults. */
    void impair(Fault.Network worse);
}
