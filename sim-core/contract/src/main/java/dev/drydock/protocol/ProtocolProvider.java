package dev.drydock.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a protocol available in scenario files. Providers are found through {@link java.util.ServiceLoader}, so that a
 * protocol in another jar is used exactly like a built-in one.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 * @param <O> the options: a record whose components are of type boolean, int, long, double, String, an enum, {@link
 *     java.time.Duration} or {@link TimeRange}; each becomes a key in scenario files, described by {@link About}
 */
public interface ProtocolProvider<S, M extends Message, O extends Record> {

    /** Returns the name in scenario files, such as {@code raft}. */
    String name();

    /** Returns a one-line description for lists. */
    String summary();

    /** Returns the options with their default values. */
    O defaults();

    /**
     * Creates the protocol with these options.
     *
     * @throws IllegalArgumentException if the options contradict each other; the message is shown to the user
     */
    Protocol<S, M> create(O options);

    /**
     * Checks that a group of this size can run with these options.
     *
     * @param members number of members
     * @throws IllegalArgumentException if it cannot, for example because its quorums might not intersect; the message
     *     is shown to the user
     */
    default void check(O options, int members) {}

    /**
     * Returns the types that nodes write to their journals: records, and sealed interfaces of records. Live runs need
     * them to read journals back; if the list is empty, the protocol can only be simulated and searched.
     */
    default List<Class<? extends JournalRecord>> records() {
        return List.of();
    }

    /** Returns how people see messages and states of this protocol. */
    default Display<S, M> display() {
        return new Display<>() {};
    }

    /** Returns new instances of the invariants that must hold in every run. */
    List<Invariant<S>> invariants();

    /** Returns new instances of all invariants for these options. Override {@link #optionInvariants} instead. */
    default List<Invariant<S>> invariants(O options) {
        List<Invariant<S>> all = new ArrayList<>(invariants());
        all.addAll(optionInvariants(options));
        return all;
    }

    /** Returns new instances of further invariants, which need the options, or hold only with some of them. */
    default List<Invariant<S>> optionInvariants(O options) {
        return List.of();
    }

    /** Returns true if these options switch off the invariant with this name. A trial then does not report it. */
    default boolean switchesOff(O options, String invariant) {
        return false;
    }

    /** Returns the mistakes that a script can ask its nodes to make, with {@code group 3 mistake=NAME}. */
    default List<SeededMistake<S, M, O>> mistakes() {
        return List.of();
    }

    /** Returns the bounds of an exhaustive search for which none are given. It should be complete within seconds. */
    default SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS;
    }

    /** Returns the states that an exhaustive search must reach. */
    default List<SearchGoal<S>> searchGoals() {
        return List.of();
    }

    /**
     * Returns the highest term, or round of a ballot, in a state, for the bound of an exhaustive search. By default it is
     * 0, and only the terms in {@link Note.RoleChanged} count.
     */
    default long term(S state) {
        return 0;
    }

    /** Returns true if its nodes support {@link Administration}: membership changes and leadership transfers. */
    default boolean administrable() {
        return false;
    }

    /** Returns the nodes that these options make learners: they receive the log, but do not vote. In ascending order. */
    default List<NodeId> learners(O options) {
        return List.of();
    }

    /**
     * Returns these options with other {@link #learners}. Such a node is a learner whether or not {@link Start#members}
     * lists it.
     *
     * @throws IllegalArgumentException if the protocol has no learners; the message is shown to the user
     */
    default O withLearners(O options, List<NodeId> learners) {
        if (learners.isEmpty()) {
            return options;
        }
        throw new IllegalArgumentException("the protocol " + name() + " has no learners: remove learners, or use raft");
    }

    /**
     * Returns how far a node's clock may fall behind the others without harm, for a protocol whose safety rests on clocks.
     * Searches let clocks err by this much.
     */
    default Duration clockErrorBound(O options) {
        return Duration.ZERO;
    }

    /**
     * Returns the interval in which a node's timers count, or zero if they are exact. In a simulated trial each node ticks
     * with a phase of its own, and a timer of n whole intervals fires at the n-th tick from now.
     */
    default Duration tick(O options) {
        return Duration.ZERO;
    }

    /**
     * Returns the timer with which a follower waits for its leader, if a simulated trial is to let it fire as soon as
     * their connection closes: when the leader crashes, halts or steps down.
     */
    default Optional<TimerName> leaderTimer(O options) {
        return Optional.empty();
    }

    /**
     * Returns the timer with which a leader waits for its majority, if nodes serve only while they are part of a quorum;
     * this needs a {@link #leaderTimer}. A simulated trial lets it fire as soon as too many followers are down, and
     * disconnects the clients of a node whenever that reports a role other than leader.
     */
    default Optional<TimerName> quorumTimer(O options) {
        return Optional.empty();
    }

    /** Returns the options that a report names as the cure when operations were lost or slow. */
    default Tuning tuning(O options) {
        return Tuning.NONE;
    }

    /** Returns how many requests a node accepts. The simulator also applies this to those that wait for a slow state machine. */
    default int maxPending(O options) {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns true if, with these options, any node answers reads from its own state, which may be out of date. Such a
     * read need only return a value that was written, and trials measure how stale it was. Writes and compare-and-sets
     * must still be linearizable.
     */
    default boolean readsMayBeStale(O options) {
        return false;
    }

    /**
     * Returns why a node in this state holds back writes, so that a report can name that wait. A simulated trial asks after each
     * request, and after every step while there is a hold, so this should be quick and return constants.
     */
    default Optional<Hold> hold(O options, S state) {
        return Optional.empty();
    }

    /** Returns the option that keeps more of the log after a snapshot, as the cure for a snapshot loop; empty if there is none. */
    default String retentionKey() {
        return "";
    }

    /** Returns true if any node can serve any request, so that clients should contact the nearest one. */
    default boolean servesAnywhere() {
        return false;
    }

    /** Returns true if nodes that {@linkplain #servesAnywhere serve anywhere} still elect a leader, for which a trial waits before time 0. */
    default boolean hasCoordinator() {
        return false;
    }

    /**
     * Returns true if all nodes apply the writes to a key in one order, each of them once. Searches then check the laws
     * of a replicated log, which find many faults before a client can see them. What clients see is checked either way.
     * By default a protocol is a log unless it {@linkplain #servesAnywhere serves anywhere}, as a quorum register does.
     */
    default boolean replicatesLog() {
        return !servesAnywhere();
    }

    /**
     * Returns false if the protocol uses only the methods of {@link Command}, and never asks of what class one is.
     * Searches and scripts then send it short words in the place of the {@link KeyValueCommand}s of a trial.
     */
    default boolean inspectsCommands() {
        return true;
    }

    /**
     * Returns the journal of a node whose log already holds entries, for elections between nodes with logs of different
     * lengths.
     *
     * @param entries number of entries, at least 0
     * @throws IllegalArgumentException if nodes of this protocol cannot start with entries; the message is shown to the
     *     user
     */
    default List<JournalRecord> journalHolding(int entries) {
        if (entries == 0) {
            return List.of();
        }
        throw new IllegalArgumentException(name() + " nodes can only start with an empty log; remove initialLog");
    }

    /** Returns true if clients are to write the values 1, 2, 3 and so on, for nodes that store only integers. */
    default boolean storesIntegers() {
        return false;
    }

    /** Returns true if its nodes are mutable guests behind an adapter, whose states cannot be compared or stored. */
    default boolean hostsGuests() {
        return false;
    }

    /** See {@link dev.drydock.protocol.guest.GuestProvider#whyNotRepeatable}. */
    default Optional<String> whyNotRepeatable(O options) {
        return Optional.empty();
    }
}
