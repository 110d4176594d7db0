package dev.drydock.scenario.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.example.Mutant.Mutation;
import dev.drydock.scenario.example.TinyTrials.Outcome;
import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever a simulation finds, the complete search finds too, within the bounds that just contain the trial. The protocols
 * are right ones with a seeded mutation. They have no invariants, so only the judge of clients can find it.
 */
class GeneratedProtocolsTest {
    private static final List<ProtocolProvider<?, ?, ?>> RIGHT =
            List.of(new PrimaryLog(), new AbdProvider(), new ChainReplicationProvider());

    /** The most requests, timeouts and crashes in a trial that counts. */
    private static final int EVENTS = 6;

    /** Ends a search that misses a violation. */
    private static final long STATES = 500_000;

    /** A generated protocol. One that does not say that it is a log is judged by its history alone. */
    private record Generated<S, M extends Message>(String name, Mutant<S, M> mutant, boolean replicatesLog)
            implements ProtocolProvider<Mutant.State<S>, M, PrimaryLog.Options> {
        static <S, M extends Message, O extends Record> Generated<S, M> of(
                ProtocolProvider<S, M, O> right, Mutation mutation, int nodes, boolean saysLog) {
            return new Generated<>(
                    right.name(),
                    new Mutant<>(right.create(right.defaults()), mutation, nodes),
                    saysLog && right.replicatesLog());
        }

        @Override
        public String summary() {
            return name + (replicatesLog ? " as a log, " : ", ") + mutant.mutation() + " at the nodes 0b"
                    + Integer.toBinaryString(mutant.nodes());
        }

        @Override
        public PrimaryLog.Options defaults() {
            return new PrimaryLog.Options();
        }

        @Override
        public Protocol<Mutant.State<S>, M> create(PrimaryLog.Options options) {
            return mutant;
        }

        @Override
        public boolean servesAnywhere() {
            return true;
        }

        @Override
        public List<Invariant<Mutant.State<S>>> invariants() {
            return List.of();
        }
    }

    @Test
    @Tag("simulation")
    void theSearchFindsWhatTrialsFind() {
        assertThat(compare(2, 32, 1)).hasSizeGreaterThanOrEqualTo(5);
    }

    @Test
    @Tag("long")
    void theSearchFindsWhatManyTrialsFind() {
        assertThat(compare(6, 160, FixedSeeds.ofLongSearch(3))).hasSizeGreaterThanOrEqualTo(8);
    }

    @Test
    @Tag("simulation")
    void rightProtocolsPassBoth() {
        SearchBounds bounds = SearchBounds.DEFAULTS
                .with(Bound.WRITES, 1)
                .with(Bound.READS, 1)
                .with(Bound.TIMEOUTS, 0)
                .with(Bound.CRASHES, 1)
                .with(Switch.SLOW_DISKS, true)
                .with(Switch.PROGRESS, false);
        for (ProtocolProvider<?, ?, ?> right : RIGHT) {
            Generated<?, ?> same = Generated.of(right, Mutation.NONE, 0, true);
            assertThat(trials(same, 0, 48))
                    .as(same.summary())
                    .extracting(outcome -> outcome.verdict().status())
                    .contains(Verdict.Status.HELD)
                    .doesNotContain(Verdict.Status.BROKEN);
            assertThat(search(same, bounds).status()).as(same.summary()).isEqualTo(Verdict.Status.HELD);
        }
    }

    /**
     * Compares trials and searches of mutants, and returns the mutations that a trial has found.
     *
     * @param rounds how often each mutation is used, with the protocols in turn
     * @param searches the most different bounds in which one mutant is searched, the smallest first
     */
    private static Set<Mutation> compare(int rounds, int trials, int searches) {
        Random random = new Random(rounds);
        Set<Mutation> found = EnumSet.noneOf(Mutation.class);
        List<String> missed = new ArrayList<>();
        int place = 0;
        for (Mutation mutation : EnumSet.complementOf(EnumSet.of(Mutation.NONE))) {
            for (int round = 0; round < rounds; round++) {
                int nodes = random.nextBoolean() ? 0b111 : 1 + random.nextInt(6);
                Generated<?, ?> wrong =
                        Generated.of(RIGHT.get(place++ % RIGHT.size()), mutation, nodes, random.nextBoolean());
                Map<SearchBounds, Outcome> failed = new LinkedHashMap<>();
                trials(wrong, random.nextInt(), trials).stream()
                        .filter(outcome -> outcome.verdict().status() == Verdict.Status.BROKEN)
                        .filter(outcome -> outcome.size() <= EVENTS)
                        .sorted(Comparator.comparingInt(Outcome::size))
                        .forEach(outcome -> failed.putIfAbsent(outcome.bounds(), outcome));
                failed.values().stream().limit(searches).forEach(outcome -> {
                    found.add(mutation);
                    Exploration result = search(wrong, outcome.bounds());
                    if (outcome.threw() ? result.violations().isEmpty() : !breaksLaw(result)) {
                        missed.add(wrong.summary() + ": " + outcome + "; the search ended with " + result.end());
                    }
                });
            }
        }
        assertThat(missed).isEmpty();
        return found;
    }

    private static List<Outcome> trials(Generated<?, ?> protocol, long firstSeed, int count) {
        TinyTrials<?, ?, ?> trials = new TinyTrials<>(protocol);
        return LongStream.range(firstSeed, firstSeed + count)
                .mapToObj(trials::run)
                .toList();
    }

    /** Searches for a broken law, also beyond an exception. */
    private static Exploration search(Generated<?, ?> protocol, SearchBounds bounds) {
        Explorer<?, ?> explorer = Explorer.of(protocol).with(bounds).withThreads(1);
        Exploration first = explorer.run(progress -> progress.states() < STATES);
        return first.violations().isEmpty() || breaksLaw(first)
                ? first
                : explorer.keepGoing().run(progress -> progress.states() < STATES);
    }

    private static boolean breaksLaw(Exploration result) {
        return result.violations().stream()
                .anyMatch(violation -> !violation.failure().isException());
    }
}
