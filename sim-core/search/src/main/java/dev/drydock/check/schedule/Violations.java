package dev.drydock.check.schedule;

import dev.drydock.engine.node.SeenEffects;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Watchers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks the laws of a protocol and those of clients, and collects the violations. */
final class Violations<S> {
    private final Watchers<S> watchers;
    private final List<Breach> all = new ArrayList<>();
    private final List<Breach> ofClients = new ArrayList<>();
    private final ClientLaws clientLaws;

    /** Those over all nodes that have not been broken. */
    private final List<Invariant<S>> ofGroup;

    Violations(List<Invariant<S>> invariants, ClientStyle style) {
        clientLaws = new ClientLaws(
                (law, how) -> ofClients.add(new Breach(law, how)), style.isLog(), style.readsMayBeStale());
        List<Invariant<S>> laws = List.copyOf(invariants);
        ofGroup = new ArrayList<>(laws);
        ofGroup.removeIf(law -> !(law instanceof GroupInvariant));
        this.watchers = new Watchers<>(laws, (place, node, sentence) -> {
            all.add(new Breach(laws.get(place).name(), sentence));
            return true;
        });
    }

    ClientLaws clientLaws() {
        return clientLaws;
    }

    List<Breach> all() {
        return List.copyOf(all);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void started(NodeId node, S state) {
        watchers.started(node, state);
    }

    void stepped(NodeId node, S before, S after) {
        watchers.stepped(node, before, after);
    }

    void acted(NodeId node, SeenEffects seen, S state) {
        seen.showTo(watchers, node, state);
    }

    /** Checks the invariants over all nodes, if the group can be seen. Each is reported once. */
    @SuppressWarnings("unchecked") // A provider's invariants are about its own messages.
    <M extends Message> void check(Supplier<Optional<GroupState<S, M>>> whole) {
        if (!ofGroup.isEmpty()) {
            whole.get()
                    .ifPresent(group -> ofGroup.removeIf(law -> ((GroupInvariant<S, M>) law)
                            .check(group)
                            .map(sentence -> all.add(new Breach(law.name(), sentence)))
                            .isPresent()));
        }
    }

    /** Adds the violations of clients' laws in an event, after those of the protocol. */
    void endEvent() {
        all.addAll(ofClients);
        ofClients.clear();
    }
}
