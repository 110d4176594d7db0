package dev.drydock.sim.cluster;

import dev.drydock.engine.node.guest.ProgramSettings;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Tuning;
import java.util.List;
import java.util.Optional;

/** A protocol and its options. */
public record ProtocolSpec<S, M extends Message, O extends Record>(ProtocolProvider<S, M, O> provider, O options) {

    /** Returns a protocol with its default options. */
    public static <S, M extends Message, O extends Record> ProtocolSpec<S, M, O> of(
            ProtocolProvider<S, M, O> provider) {
        return new ProtocolSpec<>(provider, provider.defaults());
    }

    /** Returns why groups of a protocol cannot have an operator or spares, as a sentence; empty if they can. */
    public static Optional<String> whyUnadministrable(ProtocolProvider<?, ?, ?> provider) {
        return provider.administrable()
                ? Optional.empty()
                : Optional.of("the protocol " + provider.name() + " neither changes members nor transfers leadership");
    }

    /**
     * Creates the protocol with these options.
     *
     * @throws IllegalArgumentException if the options contradict each other
     */
    public Protocol<S, M> create() {
        return provider.create(options);
    }

    /** Returns new instances of the invariants that the options leave on. */
    public List<Invariant<S>> invariants() {
        return provider.invariants(options).stream()
                .filter(law -> !provider.switchesOff(options, law.name()))
                .toList();
    }

    /** Returns why a seed cannot repeat its trials; empty if it should. */
    public Optional<String> whyNotRepeatable() {
        return provider.whyNotRepeatable(options);
    }

    /** Returns true if nodes answer reads from their own state. */
    public boolean readsMayBeStale() {
        return provider.readsMayBeStale(options);
    }

    /** Returns the nodes that receive the log but do not vote at first, in ascending order. */
    public List<NodeId> learners() {
        return provider.learners(options);
    }

    /**
     * Returns this protocol with these learners.
     *
     * @throws IllegalArgumentException if it cannot have any
     */
    public ProtocolSpec<S, M, O> withLearners(List<NodeId> learners) {
        return new ProtocolSpec<>(provider, provider.withLearners(options, learners));
    }

    /** Returns the options that reports name as cures. */
    public Tuning tuning() {
        return provider.tuning(options);
    }

    int maxPending() {
        return provider.maxPending(options);
    }

    /**
     * Checks that a group with this number of members can run the protocol.
     *
     * @throws IllegalArgumentException if it cannot; the message is for the user
     */
    void check(int members) {
        provider.check(options, members);
    }

    /** Returns true if a running group has a leader. */
    public boolean electsLeader() {
        return !provider.servesAnywhere() || provider.hasCoordinator();
    }

    /** Returns true if the nodes are programs. */
    public boolean runsPrograms() {
        return options instanceof ProgramSettings;
    }
}
