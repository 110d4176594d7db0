package dev.drydock.player.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SearchGoal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No reduction of the exhaustive search hides anything. Folding and pruning are compared with a search without them. The others are
 * compared with schedules of a real {@link Group}, which has none: it loses messages, delivers those that change nothing,
 * lets nodes stay down, keeps journals, and neither remembers steps nor compares states.
 */
@Tag("simulation")
class ReductionsTest {
    private static final String RAFT = "raft preVote=false checkQuorum=false";

    /** The combinations of node states that were reached, and the laws that were broken with the fewest steps. */
    private record Reach(Set<List<?>> combinations, Map<String, Integer> broken, Exploration result) {}

    private static <S, M extends Message> Reach search(World<S, M, ?> world) {
        Set<List<?>> combinations = ConcurrentHashMap.newKeySet();
        Exploration result = world.with(Switch.PROGRESS, false)
                .explorer()
                .keepGoing()
                .withGoal(new SearchGoal<>("none", (states, roles) -> {
                    combinations.add(List.copyOf(states));
                    return false;
                }))
                .run();
        Map<String, Integer> broken = new TreeMap<>();
        result.violations().forEach(each -> broken.put(each.failure().law(), each.steps()));
        assertThat(result.progress().waiting()).isZero();
        return new Reach(combinations, broken, result);
    }

    @ParameterizedTest
    @CsvSource({
        RAFT + ", writes=1 timeouts=1, 6, 0",
        RAFT + " mistake=votes-twice, writes=0 timeouts=2, 6, 1",
        RAFT + " mistake=votes-for-stale-logs, writes=0 timeouts=2, 6, 1",
        RAFT + " mistake=forgets-vote, writes=0 timeouts=2 terms=1 crashes=1, 6, 1",
        RAFT + ", members=2 writes=0 timeouts=1 changes=1, 2, 0",
        "two-phase-commit mistake=one-vote-too-few, members=4 writes=0 timeouts=6, 6, 1"
    })
    void foldingChangesOnlyTheNumberOfStates(String protocol, String bounds, int renamings, int leastBroken) {
        Reach folded = search(World.of(protocol, bounds));
        Reach plain = search(World.of(protocol, bounds).with(Switch.FOLD, false));
        assertThat(folded.result().renamings()).isEqualTo(renamings);
        assertThat(folded.broken()).isEqualTo(plain.broken()).hasSizeGreaterThanOrEqualTo(leastBroken);
        assertThat(folded.combinations().equals(plain.combinations())).isTrue();
        assertThat(folded.result().progress().states())
                .isBetween(
                        plain.result().progress().states() / renamings,
                        plain.result().progress().states() * 2 / 3);
    }

    @ParameterizedTest
    @CsvSource({
        RAFT + " mistake=votes-for-stale-logs, writes=0 timeouts=2, 1",
        RAFT + " mistake=forgets-term, writes=0 timeouts=2 terms=1 crashes=1, 1",
        RAFT + ", members=2 writes=1 timeouts=1 crashes=1 slow, 0",
        "raft, members=2 writes=1 reads=1 timeouts=1 duplicates=1, 0",
        "synod mistake=forgets-promise, writes=1 timeouts=0 crashes=1, 0",
        "multi-paxos mistake=one-promise-too-few, members=2 writes=2 timeouts=2, 0",
        "fast-paxos, writes=1 timeouts=1 retries=1, 0"
    })
    void pruningChangesOnlyTheNumberOfStates(String protocol, String bounds, int leastBroken) {
        Reach pruned = search(World.of(protocol, bounds));
        Reach plain = search(World.of(protocol, bounds).with(Switch.PRUNE, false));
        assertThat(pruned.broken()).isEqualTo(plain.broken()).hasSizeGreaterThanOrEqualTo(leastBroken);
        assertThat(pruned.combinations().equals(plain.combinations())).isTrue();
        assertThat(pruned.result().progress().states())
                .isLessThan(plain.result().progress().states());
    }

    @ParameterizedTest
    @CsvSource({"synod, members=2 writes=2 timeouts=0", "multi-paxos, members=2 writes=0 timeouts=2"})
    void nodesWithOrderedBallotsAreNotFolded(String protocol, String bounds) {
        Exploration result = World.of(protocol, bounds).explorer().run();
        assertThat(result.notFolded()).contains("the nodes do not act alike");
        assertThat(result.progress())
                .isEqualTo(World.of(protocol, bounds)
                        .with(Switch.FOLD, false)
                        .explorer()
                        .run()
                        .progress());
    }

    @ParameterizedTest
    @CsvSource({
        RAFT + ", members=2 writes=1 timeouts=1 crashes=1, 0",
        RAFT + ", members=2 writes=1 reads=1 timeouts=1 duplicates=1, 0",
        RAFT + " snapshotEvery=1 snapshotTrailing=0, members=2 writes=0 timeouts=1 crashes=1 slow, 0",
        RAFT + " mistake=applies-duplicates, members=1 writes=1 timeouts=1 retries=1 slow, 1",
        RAFT + " mistake=counts-own-copy-early, members=1 writes=1 timeouts=2 crashes=1 slow, 1",
        "synod mistake=ignores-accepted, members=1 writes=2 timeouts=1 crashes=1 slow, 0",
        "synod, members=2 writes=1 timeouts=1 crashes=1 slow, 0",
        "multi-paxos, members=2 writes=1 timeouts=1 crashes=1, 0",
        "fast-paxos, members=3 writes=0 timeouts=1 crashes=1, 0",
        "epaxos, members=3 writes=1 timeouts=0 crashes=1 slow, 0"
    })
    void aRealGroupReachesAndBreaksTheSame(String protocol, String bounds, int leastBroken) {
        World<?, ?, ?> world = World.of(protocol, bounds);
        Reach searched = search(world);
        Set<List<?>> combinations = new HashSet<>();
        Set<String> broken = new TreeSet<>();
        for (int seed = 0; seed < 700; seed++) {
            walk(world, new Dice(seed), combinations).ifPresent(broken::add);
        }
        assertThat(searched.combinations().containsAll(combinations)).isTrue();
        // The rest is too rare for random schedules.
        assertThat(combinations.size()).isGreaterThan(searched.combinations().size() / 3);
        assertThat(searched.broken().keySet()).isEqualTo(broken).hasSizeGreaterThanOrEqualTo(leastBroken);
    }

    /** Performs a random schedule within the bounds, and returns the law that it breaks. */
    private static Optional<String> walk(World<?, ?, ?> world, Dice dice, Set<List<?>> combinations) {
        Group<?, ?> group = world.group();
        SearchBounds bounds = world.bounds();
        if (bounds.has(Switch.SLOW_DISKS)) {
            group.slowDisks();
        }
        group.startAll();
        Map<Bound, Integer> used = new EnumMap<>(Bound.class);
        List<ClientRequest> asked = new ArrayList<>();
        for (int step = 0; step < 150 && group.isSound(); step++) {
            List<Optional<?>> states = new ArrayList<>();
            IntStream.rangeClosed(1, group.size())
                    .forEach(node -> states.add(group.node(node).state()));
            if (!states.contains(Optional.empty())) {
                combinations.add(states);
            }
            int node = 1 + dice.below(group.size());
            int choice = dice.below(60);
            Bound kind =
                    choice < Bound.values().length ? List.of(Bound.values()).get(choice) : null;
            if (kind == null) {
                free(group, node, dice);
            } else if (used.getOrDefault(kind, 0) < bounds.get(kind)) {
                counted(kind, used.getOrDefault(kind, 0) + 1, world, group, node, dice, asked)
                        .filter(event -> event.perform(group))
                        .ifPresent(event -> used.merge(kind, 1, Integer::sum));
            }
        }
        return group.breaches().stream().findFirst().map(Breach::law);
    }

    private static void free(Group<?, ?> group, int node, Dice dice) {
        int choice = dice.below(40);
        if (choice < 4) {
            group.start(node);
        } else if (choice < 16) {
            new Action.Sync(node).perform(group);
        } else if (group.waiting() > 0 && choice == 16) {
            group.lose(dice.below(group.waiting()));
        } else if (group.waiting() > 0 && choice < 30) {
            group.deliver(dice.below(group.waiting()));
        }
    }

    private static Optional<Event> counted(
            Bound kind,
            int number,
            World<?, ?, ?> world,
            Group<?, ?> group,
            int node,
            Dice dice,
            List<ClientRequest> asked) {
        if (!group.isUp(node)) {
            return Optional.empty();
        }
        if (kind == Bound.WRITES) {
            asked.add(new ClientRequest(new RequestId(number, 1), Word.write("w" + number)));
        } else if (kind == Bound.READS) {
            asked.add(new ClientRequest(
                    new RequestId(world.bounds().get(Bound.WRITES) + (long) number, -1), Word.read()));
        }
        return switch (kind) {
            case WRITES, READS -> Optional.of(new Action.Ask(node, asked.getLast()));
            case RETRIES -> any(asked, dice).map(request -> new Action.Ask(node, request));
            case TIMEOUTS ->
                any(List.copyOf(group.node(node).timers()), dice).map(timer -> new Action.Timeout(node, timer));
            case CRASHES -> Optional.of(new Action.Crash(node));
            case DUPLICATES ->
                any(group.messages(), dice)
                        .map(one -> new Action.OneMessage(
                                Action.Fate.DUPLICATE,
                                one.from().number(),
                                one.to().number(),
                                1 + dice.below(2)));
            default -> Optional.empty();
        };
    }

    private static <T> Optional<T> any(List<T> all, Dice dice) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(dice.below(all.size())));
    }

    @ParameterizedTest
    @CsvSource({RAFT + " mistake=votes-for-stale-logs, writes=1 timeouts=2", "multi-paxos, writes=0 timeouts=2"})
    void theNumberOfThreadsChangesNothing(String protocol, String bounds) {
        Exploration one = World.of(protocol, bounds).explorer().withThreads(1).run();
        assertThat(World.of(protocol, bounds).explorer().withThreads(5).run())
                .usingRecursiveComparison()
                .ignoringFields("rememberedBytes", "nodeStates")
                .isEqualTo(one);
        assertThat(one.progress().states()).isGreaterThan(500);
    }
}
