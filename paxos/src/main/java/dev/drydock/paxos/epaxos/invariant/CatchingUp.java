package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.paxos.epaxos.Instance;
import dev.drydock.paxos.epaxos.invariant.Changes.Change;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Catching Up: of any two replicas, one has executed all that the other has dropped, so that the other can install its
 * checkpoint. And a replica that installs a checkpoint loses no waiting client. The paper has no checkpoints.
 */
final class CatchingUp extends InstanceLaw {
    private record Reach(Deps trimmed, Deps executed) {}

    /** By place: each replica when it last wrote or installed a checkpoint; null before that. */
    private Reach[] reaches;

    CatchingUp(Changes changes) {
        super("Catching Up", changes);
    }

    @Override
    public Optional<WatchedParts<EPaxosState>> watches() {
        return Optional.of(ONLY_CHECKPOINTS);
    }

    @Override
    public Optional<String> stepped(NodeId node, EPaxosState before, EPaxosState after) {
        if (installs(before, after)) {
            return lostClient(node, before, after).or(() -> deadlock(node, after));
        }
        boolean writes = before.checkpoints().written().isEmpty()
                && after.checkpoints().written().isPresent();
        return writes ? deadlock(node, after) : Optional.empty();
    }

    private Optional<String> deadlock(NodeId node, EPaxosState state) {
        if (reaches == null) {
            reaches = new Reach[state.replicas().size()];
        }
        Reach own = new Reach(state.trimmed(), state.executed());
        reaches[state.replicas().place()] = own;
        for (int place = 0; place < reaches.length; place++) {
            Reach other = reaches[place];
            if (other != null
                    && !own.trimmed().isWithin(other.executed())
                    && !other.trimmed().isWithin(own.executed())) {
                return Optional.of(
                        node + " and " + state.replicas().all().get(place)
                                + " have each dropped an instance that the other lacks, so neither can install the other's checkpoint");
            }
        }
        return Optional.empty();
    }

    /** Describes a client's command that was neither executed in an installation nor is still led after it. */
    private static Optional<String> lostClient(NodeId node, EPaxosState before, EPaxosState after) {
        Set<ClientRequest> led = new HashSet<>();
        after.clients().forEach((number, request) -> led.add(request));
        List<Instance> lost = new ArrayList<>();
        before.clients().forEach((number, request) -> {
            Instance instance = new Instance(node, number);
            if (!led.contains(request) && after.instance(instance).position() == 0) {
                lost.add(instance);
            }
        });
        return lost.stream()
                .findFirst()
                .map(first -> node + " installed a checkpoint and forgot the client that waits for " + first);
    }

    @Override
    Optional<String> check(NodeId node, EPaxosState state, List<Change> changes) {
        return Optional.empty();
    }

    @Override
    void forget(Deps instances) {}

    @Override
    int remembered() {
        return 0;
    }
}
