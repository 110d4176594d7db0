package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.paxos.epaxos.invariant.Changes.Change;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import java.util.List;
import java.util.Optional;

/** An invariant over the instances that a step changed. It forgets those that all replicas have dropped for good. */
abstract class InstanceLaw implements Invariant<EPaxosState> {
    private static final int INSTANCES = 1;
    private static final int CHECKPOINTS = 2;
    private static final WatchedParts<EPaxosState> WATCH =
            new WatchedParts<>(InstanceLaw::changed, INSTANCES | CHECKPOINTS);

    /** The steps that write, finish or install a checkpoint. */
    static final WatchedParts<EPaxosState> ONLY_CHECKPOINTS = new WatchedParts<>(WATCH.parts(), CHECKPOINTS);

    private final String name;
    private final Changes changes;
    private final Dropped dropped = new Dropped();

    InstanceLaw(String name, Changes changes) {
        this.name = name;
        this.changes = changes;
    }

    /** Returns the parts that may have changed: the instances, and the node's own checkpoints. */
    @SuppressWarnings("ReferenceEquality") // equal copies only cost a needless call
    private static int changed(EPaxosState before, EPaxosState after) {
        boolean same = before.checkpoints().written().isPresent()
                        == after.checkpoints().written().isPresent()
                && !installs(before, after);
        return (before.spaces() == after.spaces() ? 0 : INSTANCES) | (same ? 0 : CHECKPOINTS);
    }

    /** Whether a step installed another replica's checkpoint. */
    static boolean installs(EPaxosState before, EPaxosState after) {
        return before.checkpoints().installed() != after.checkpoints().installed();
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public Optional<WatchedParts<EPaxosState>> watches() {
        return Optional.of(WATCH);
    }

    @Override
    public Optional<String> started(NodeId node, EPaxosState state) {
        return check(node, state, changes.since(null, state));
    }

    @Override
    public Optional<String> stepped(NodeId node, EPaxosState before, EPaxosState after) {
        Optional<String> violation = check(node, after, changes.since(before, after));
        if (dropped.grows(before, after)) {
            forget(dropped.everywhere());
        }
        return violation;
    }

    /** Whether all replicas have dropped an instance for good, so that it has been forgotten. */
    final boolean isForgotten(int place, long number) {
        return dropped.contains(place, number);
    }

    /** Returns a sentence that describes the violation; empty if there is none. */
    abstract Optional<String> check(NodeId node, EPaxosState state, List<Change> changes);

    /** Forgets these instances. */
    abstract void forget(Deps instances);

    /** Returns the number of entries about single instances in its memory. */
    abstract int remembered();
}
