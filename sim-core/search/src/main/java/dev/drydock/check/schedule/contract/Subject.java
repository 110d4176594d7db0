package dev.drydock.check.schedule.contract;

import dev.drydock.check.explore.Watchdog;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.guided.Driver;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RaftLaws;
import dev.drydock.protocol.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The protocol of one check, under certain options; opens groups of its nodes.
 *
 * @param check the name of the check
 * @param failures those of all checks in its list
 * @param given the user's provider
 * @param provider the same with the laws of this check, and with a protocol that reports its steps to a watchdog
 */
record Subject<S, M extends Message, O extends Record>(
        String check,
        FirstFailures failures,
        ProtocolProvider<S, M, O> given,
        ProtocolProvider<S, M, O> provider,
        O options,
        ClientStyle style) {
    private static final int MEMBERS = 3;

    static <S, M extends Message, O extends Record> Subject<S, M, O> of(
            String check, FirstFailures failures, ProtocolProvider<S, M, O> given, O options, Watchdog watchdog) {
        UnaryOperator<Effects<M>> reporting = effects -> {
            watchdog.alive();
            return effects;
        };
        ProtocolProvider<S, M, O> watched = new ForwardingProvider<>(given) {
            @Override
            public Protocol<S, M> create(O chosen) {
                return new WatchedProtocol<>(super.create(chosen), reporting);
            }
        };
        return new Subject<>(check, failures, given, watched, options, ClientStyle.of(watched, options));
    }

    /**
     * Returns the same with Raft's laws.
     *
     * @throws InputException if the display lacks a fact that they need
     */
    Subject<S, M, O> withRaftLaws() {
        RaftLaws.checkDisplay(provider, options, sizes().getFirst());
        return new Subject<>(check, failures, given, RaftLaws.addedTo(provider), options, style);
    }

    /** The names of the laws that the user's provider does not have itself. */
    List<String> addedLaws() {
        List<String> own = given.invariants().stream().map(Invariant::name).toList();
        return provider.invariants().stream()
                .map(Invariant::name)
                .filter(law -> !own.contains(law))
                .toList();
    }

    /** Whether the display of a group without faults shows all that Raft's laws read, with a leader that has a log. */
    boolean displayFitsRaft() {
        try {
            Subject<S, M, O> judged = withRaftLaws();
            Driver<S, M> driver = judged.driver(sizes().getFirst(), 0, protocol(), 1);
            // If a law breaks, the check finds it again.
            driver.run(() -> new Calm(driver).mended().writes());
            return driver.thrown().isEmpty()
                    && driver.nodes().stream()
                            .flatMap(node -> driver.group.node(node).state().stream())
                            .map(state -> provider.display().view(state, new StateView.Window(1, 1)))
                            .anyMatch(view -> view.lastIndex() > 0);
        } catch (RuntimeException | StackOverflowError | AssertionError unfit) {
            // If the protocol has thrown it, the check finds it again.
            return false;
        }
    }

    /** Whether the display of a new node shows a term, as that of a Raft would. */
    boolean showsTerm() {
        Group<S, M> group = group(sizes().getFirst(), 0, protocol());
        group.start(1);
        return group.node(1).state().stream()
                .anyMatch(state -> !provider.display()
                        .view(state, new StateView.Window(1, 0))
                        .fact("term")
                        .isEmpty());
    }

    /** Returns a new instance of the protocol. */
    Protocol<S, M> protocol() {
        return provider.create(options);
    }

    /** Returns the sizes of groups to check: those of 3, 5, 4 and 1 that the provider accepts, with another for the first three if need be. */
    List<Integer> sizes() {
        List<Integer> sizes =
                new ArrayList<>(Stream.of(3, 5, 4).filter(this::accepts).toList());
        if (sizes.isEmpty()) {
            Stream.of(2, 6, 7, 8, 9).filter(this::accepts).limit(1).forEach(sizes::add);
        }
        Stream.of(1).filter(this::accepts).forEach(sizes::add);
        if (sizes.isEmpty()) {
            throw new BrokenPromise("the provider accepts no group of 1 to 9 members");
        }
        return sizes;
    }

    private boolean accepts(int members) {
        try {
            provider.check(options, members);
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    /**
     * Opens a group whose nodes are down.
     *
     * @throws IllegalArgumentException if the provider refuses this size
     */
    Group<S, M> group(int members, int spares, Protocol<S, M> protocol) {
        provider.check(options, members);
        return PlainGroups.open(members, spares, protocol, provider.invariants(options), style);
    }

    Driver<S, M> driver(int members, int spares, Protocol<S, M> protocol, long seed) {
        return new Driver<>(protocol, members + spares, observed -> group(members, spares, observed), seed);
    }

    /**
     * Runs a group under other options.
     *
     * @throws IllegalArgumentException if the provider refuses them
     */
    void tryOut(O others) {
        Subject<S, M, O> other =
                new Subject<>(check, failures, given, provider, others, ClientStyle.of(provider, others));
        Group<S, M> group = other.group(accepts(MEMBERS) ? MEMBERS : sizes().getFirst(), 0, new EffectRules<>(other));
        new RandomSchedule(group, Odds.STANDARD, 1).heal();
        BrokenPromise.require(!group.fireNext() || group.nowNanos() > 0, "its timers fire for ever in no time");
        BrokenPromise.require(group.isSound(), String.join("; ", group.violations()));
    }

    /** Returns how often things happen in random schedules; depends on the timers that the protocol sets. */
    Odds odds() {
        return TimerSurvey.odds(this);
    }
}
