package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Invariants over all nodes and the messages in flight, in the complete search and in real groups. */
class GroupInvariantTest {
    private static final SearchBounds NO_CLIENTS = SearchBounds.DEFAULTS.with(Bound.WRITES, 0);

    /** The network of the TLA+ module: a set of messages that only grows. */
    private static final SearchBounds PAXOS = NO_CLIENTS
            .with(Bound.MEMBERS, 5)
            .with(Bound.TIMEOUTS, SearchBounds.ANY)
            .with(Bound.DUPLICATES, SearchBounds.ANY)
            .with(Switch.LOSSLESS, true)
            .with(Switch.FOLD, false);

    private static <S, M extends Message> List<Invariant<S>> never(Predicate<GroupState<S, M>> bad) {
        return List.of(GroupInvariant.<S, M>of(
                "Never", group -> Optional.of("it happens").filter(any -> bad.test(group))));
    }

    private static boolean choosesBoth(GroupState<TlaPaxos.Agent, TlaPaxos.Phase> group) {
        List<TlaPaxos.Phase> votes = group.messages().stream()
                .map(GroupState.InFlight::message)
                .filter(phase -> phase.name().equals("2b"))
                .toList();
        return votes.stream()
                        .filter(vote -> votes.indexOf(vote) != votes.lastIndexOf(vote))
                        .map(TlaPaxos.Phase::value)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the failure of a search, after it has also broken the law in a new group, with its last event. */
    private static <S, M extends Message> Failure replayed(Toy<S, M> toy) {
        Failure failure = toy.search().violations().getFirst().failure();
        Group<S, M> group = PlainGroups.open(
                failure.members(), 0, toy.protocol(), toy.invariants(), ClientStyle.of(toy, toy.defaults()));
        assertThat(failure.events()).allMatch(event -> group.isSound() && event.perform(group));
        assertThat(group.violations()).containsExactly("Never: it happens");
        return failure;
    }

    /**
     * TLC finds 3,921 states in MCPaxosTiny of github.com/tlaplus/Examples. The module has no variables for leaders, so the
     * count is that of what the invariant sees of the acceptors and the messages.
     */
    @Test
    void paxosOnRealNodesHasThePublishedStates() {
        Set<List<?>> seen = new HashSet<>();
        Exploration result = new Toy<>(
                        new TlaPaxos(true), PAXOS, GroupInvariantTest.<TlaPaxos.Agent, TlaPaxos.Phase>never(group -> {
                            seen.add(List.of(
                                    List.copyOf(group.nodes().subList(0, TlaPaxos.ACCEPTORS)),
                                    group.messages().stream()
                                            .map(Object::toString)
                                            .sorted()
                                            .collect(Collectors.joining())));
                            return choosesBoth(group);
                        }))
                .search();
        assertThat(result.status()).isEqualTo(Verdict.Status.HELD);
        assertThat(seen).hasSize(3_921);
    }

    @Test
    void aLeaderThatIgnoresVotesChoosesASecondValue() {
        assertThat(replayed(new Toy<>(new TlaPaxos(false), PAXOS, never(GroupInvariantTest::choosesBoth)))
                        .steps())
                .isEqualTo(16);
    }

    @Test
    void aLawAboutMessagesSeesLossesAndDeliveriesThatChangeNothing() {
        // The answer of n2 changes nothing at n1.
        List<Invariant<Relay.Heard>> law = GroupInvariantTest.<Relay.Heard, Relay.Digit>never(group ->
                group.nodes().get(1).numbers().equals("121") && group.messages().isEmpty());
        SearchBounds bounds = NO_CLIENTS.with(Bound.MEMBERS, 2);
        assertThat(replayed(new Toy<>(new Relay(), bounds.with(Switch.LOSSLESS, true), law))
                        .commands())
                .contains("deliver-one n2 n1");

        Toy<Relay.Heard, Relay.Digit> lossy = new Toy<>(
                new Relay(),
                bounds,
                GroupInvariantTest.<Relay.Heard, Relay.Digit>never(
                        group -> group.nodes().get(1).numbers().isEmpty()
                                && group.messages().size() == 1));
        assertThat(replayed(lossy).commands()).containsExactly("start", "timeout n1 send", "lose-one n1 n2 2");
        assertThat(lossy.search().reductions())
                .filteredOn(each -> each.obstacle().equals(Optional.of("Never reads the messages in flight")))
                .extracting(Exploration.Reduction::which)
                .containsExactly(Switch.PRUNE, Switch.SKIP_IDLE_DELIVERIES, Switch.SKIP_LOSSES);
    }

    @Test
    void foldingHidesNoStateFromALawAboutOneNode() {
        for (int node = 0; node < 3; node++) {
            int own = node;
            Toy<Counters.Count, Counters.Added> toy = new Toy<>(
                    new Counters.Plain(),
                    NO_CLIENTS,
                    GroupInvariantTest.<Counters.Count, Counters.Added>never(
                            group -> group.nodes().get(own).value() == 1));
            assertThat(replayed(toy).commands()).containsExactly("start", "timeout n" + (node + 1) + " add");
            assertThat(toy.search().reductions()).allMatch(Exploration.Reduction::used);
        }
    }

    @Test
    void reducingALongScheduleKeepsMessagesThatNeverArrive() {
        List<Invariant<Counters.Count>> law = GroupInvariantTest.<Counters.Count, Counters.Added>never(
                group -> group.messages().size() == 4);
        List<Event> events = new ArrayList<>(List.of(new Action.StartAll(), new Action.Timeout(1, Counters.Timer.ADD)));
        events.addAll(Collections.nCopies(400, new Action.Mend()));
        events.add(new Action.Timeout(2, Counters.Timer.ADD));
        Reducer reducer = new Reducer(
                (members, spares) -> PlainGroups.open(3, 0, new Counters.Plain(), law, ClientStyle.LOG_OF_WORDS),
                "Never");
        assertThat(reducer.reduce(3, 0, events).failure().steps()).isEqualTo(2);
    }

    @Test
    void oneThatRemembersIsRefused() {
        Invariant<Counters.Count> counting = new GroupInvariant<Counters.Count, Counters.Added>() {
            private int calls;

            @Override
            public String name() {
                return "Counting";
            }

            @Override
            public Optional<String> check(GroupState<Counters.Count, Counters.Added> group) {
                return Optional.of("late").filter(any -> ++calls > 1_000);
            }
        };
        assertThatThrownBy(new Toy<>(new Counters.Plain(), NO_CLIENTS, List.of(counting))::search)
                .hasMessageContaining("a GroupInvariant must remember nothing");
    }
}
