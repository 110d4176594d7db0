package dev.drydock.paxos.epaxos.invariant;

import dev.drydock.paxos.epaxos.Deps;
import dev.drydock.paxos.epaxos.EPaxosState;
import dev.drydock.paxos.epaxos.Instance;
import dev.drydock.paxos.epaxos.invariant.Changes.Change;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Catching Up: a replica that installs a checkpoint loses no waiting client. The paper has no checkpoints. */
final class CatchingUp extends InstanceLaw {

    CatchingUp(Changes changes) {
        super("Catching Up", changes);
    }

    @Override
    public Optional<String> stepped(NodeId node, EPaxosState before, EPaxosState after) {
        return installs(before, after) ? lostClient(node, before, after) : Optional.empty();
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
