package dev.drydock.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A provider that passes every call on to another. Extend it to change one thing, such as the protocol or its laws.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 * @param <O> the options
 */
public abstract class ForwardingProvider<S, M extends Message, O extends Record> implements ProtocolProvider<S, M, O> {
    private final ProtocolProvider<S, M, O> provider;

    /** Passes calls on to this provider. */
    protected ForwardingProvider(ProtocolProvider<S, M, O> provider) {
        this.provider = provider;
    }

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public String summary() {
        return provider.summary();
    }

    @Override
    public O defaults() {
        return provider.defaults();
    }

    @Override
    public Protocol<S, M> create(O options) {
        return provider.create(options);
    }

    @Override
    public void check(O options, int members) {
        provider.check(options, members);
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return provider.records();
    }

    @Override
    public Display<S, M> display() {
        return provider.display();
    }

    @Override
    public List<Invariant<S>> invariants() {
        return provider.invariants();
    }

    /** Joins this provider's two lists, not the other's, so that a subclass can replace either. */
    @Override
    public List<Invariant<S>> invariants(O options) {
        return ProtocolProvider.super.invariants(options);
    }

    @Override
    public List<Invariant<S>> optionInvariants(O options) {
        return provider.optionInvariants(options);
    }

    @Override
    public boolean switchesOff(O options, String invariant) {
        return provider.switchesOff(options, invariant);
    }

    @Override
    public List<SeededMistake<S, M, O>> mistakes() {
        return provider.mistakes();
    }

    @Override
    public SearchBounds searchBounds() {
        return provider.searchBounds();
    }

    @Override
    public List<SearchGoal<S>> searchGoals() {
        return provider.searchGoals();
    }

    @Override
    public long term(S state) {
        return provider.term(state);
    }

    @Override
    public boolean administrable() {
        return provider.administrable();
    }

    @Override
    public List<NodeId> learners(O options) {
        return provider.learners(options);
    }

    @Override
    public O withLearners(O options, List<NodeId> learners) {
        return provider.withLearners(options, learners);
    }

    @Override
    public Duration clockErrorBound(O options) {
        return provider.clockErrorBound(options);
    }

    @Override
    public Duration tick(O options) {
        return provider.tick(options);
    }

    @Override
    public Optional<TimerName> leaderTimer(O options) {
        return provider.leaderTimer(options);
    }

    @Override
    public Optional<TimerName> quorumTimer(O options) {
        return provider.quorumTimer(options);
    }

    @Override
    public Tuning tuning(O options) {
        return provider.tuning(options);
    }

    @Override
    public int maxPending(O options) {
        return provider.maxPending(options);
    }

    @Override
    public boolean readsMayBeStale(O options) {
        return provider.readsMayBeStale(options);
    }

    @Override
    public boolean servesAnywhere() {
        return provider.servesAnywhere();
    }

    @Override
    public boolean hasCoordinator() {
        return provider.hasCoordinator();
    }

    @Override
    public boolean replicatesLog() {
        return provider.replicatesLog();
    }

    @Override
    public boolean inspectsCommands() {
        return provider.inspectsCommands();
    }

    @Override
    public List<JournalRecord> journalHolding(int entries) {
        return provider.journalHolding(entries);
    }

    @Override
    public boolean storesIntegers() {
        return provider.storesIntegers();
    }

    @Override
    public boolean hostsGuests() {
        return provider.hostsGuests();
    }

    @Override
    public Optional<String> whyNotRepeatable(O options) {
        return provider.whyNotRepeatable(options);
    }

    @Override
    public Optional<Hold> hold(O options, S state) {
        return provider.hold(options, state);
    }

    @Override
    public String retentionKey() {
        return provider.retentionKey();
    }
}
