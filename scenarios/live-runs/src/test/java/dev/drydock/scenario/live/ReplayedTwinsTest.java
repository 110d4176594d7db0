package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.LiveOutcome;
import dev.drydock.record.Checks;
import dev.drydock.record.Measures;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Given the events of a simulated trial, the judge of live trials comes to the same measures and checks. No clock is involved,
 * so they must be equal. The properties {@code first} and {@code count} choose the scenarios. About one in 1,000 differs
 * because of this replay, which knows no lost attempts, and cannot order the events of one instant; or because a backlog grew by
 * chance, which only a simulation can tell.
 */
@Tag("simulation")
class ReplayedTwinsTest {
    private static final long END = 12_000_000_000L;

    /** These come from the counters of processes, or only simulations have them. */
    private static final Pattern NOT_REPLAYED =
            Pattern.compile("[bB]ytes|[mM]essages|syncs|utilisation|window|follower|fastCommits|rejectedOutOfOrder");

    /** The timeline lacks the election that precedes a running start. */
    private static final Pattern OF_ELECTIONS = Pattern.compile("first|lastingLeader|elections|split");

    /** From outside, nothing shows whether operations wait for one of these faults or in a queue. */
    private static final Pattern UNSEEN = Pattern.compile("slowDisk:|clock:|, network:");

    /** These need no counters of servers or balancers. */
    private static final Pattern OF_REQUESTS = Pattern.compile(
            "(db[.])?(arrivals|goodput|errors|unfinished|lost|inSystem|overloaded|recovered|sojourn[.].*)");

    static LongStream seeds() {
        long first = Long.getLong("first", 1);
        return LongStream.range(first, first + Long.getLong("count", 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSameEventsGetTheSameJudgement(long seed) {
        assertSameJudgement(DrawnScenarios.ofGroup(seed), seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSameRequestsGetTheSameJudgement(long seed) {
        String text = DrawnScenarios.ofServices(seed);
        ServedAsLive twins = new ServedAsLive(LiveTrialPlans.lasting(seed % 2 == 0 ? "4500ms" : "12s", text), seed);

        Map<String, Object> live =
                ofRequests(LiveOutcome.of(twins.data()).trial().record());
        Map<String, Object> simulated = ofRequests(twins.simulated);

        // A simulation also calculates an overload, and sees the requests that servers hold.
        for (String prefix : List.of("", "db.")) {
            if (Double.valueOf(1).equals(simulated.get(prefix + Measures.OVERLOADED))) {
                Stream.of(Measures.OVERLOADED, Measures.RECOVERED)
                        .forEach(name -> live.replace(prefix + name, simulated.get(prefix + name)));
            }
        }
        assertThat(live)
                .as(text)
                .containsKeys(Checks.COMPLETE, Measures.GOODPUT)
                .usingRecursiveComparison()
                .withEqualsForType(ReplayedTwinsTest::isClose, Double.class)
                .isEqualTo(simulated);
    }

    private static Map<String, Object> ofRequests(TrialRecord trial) {
        Map<String, Object> all = new TreeMap<>(trial.measures());
        all.keySet().removeIf(OF_REQUESTS.asMatchPredicate().negate());
        trial.verdicts().stream()
                .filter(verdict -> verdict.name().equals(Checks.COMPLETE))
                .forEach(verdict -> all.put(verdict.name(), verdict));
        return all;
    }

    /** Half of the attempts time out at frozen nodes, while the first still waits at the leader. */
    @Test
    void aCollapseShowsBesideStoppedNodes() {
        assertSameJudgement("""
                measure: { warmup: 1s, start: running }
                nodes: { group: { protocol: raft, count: 5 }, raft: { maxEntriesPerAppend: 1, maxInflightAppends: 1 }, disk: { sync: 1ms } }
                network: { latency: 15ms..35ms }
                workload: { arrivals: { constant: 41/s }, timeout: 500ms, giveUp: 2s, operations: { write: 100% } }
                faults: [{ at: 9s, pause: [n1, n2] }, { at: 2s, for: 6s, crash: n3 }, { at: 500ms, oneWay: { from: n1, to: n2 } }]
                """, 783);
    }

    /** A live run is over before it undoes such a fault. */
    @ParameterizedTest
    @ValueSource(strings = {"crash: n3", "pause: n3", "isolate: n3", "network: { slower: 2 }"})
    void aFaultThatEndsWithTheLoadIsJudgedLikeOneThatOutlastsIt(String fault) {
        List<Verdict> verdicts = Stream.of("3s", "4s")
                .map(lasting -> LiveTrialPlans.lasting(
                        "12s",
                        "nodes: { group: { protocol: raft, count: 3 } }",
                        "network: { latency: 1ms }",
                        "workload: { arrivals: { constant: 2/s } }",
                        "faults: [{ at: 9s, for: " + lasting + ", " + fault + " }]"))
                .map(spec -> new RecordedAsLive(spec, 1))
                .flatMap(twins ->
                        Stream.of(twins.simulated, LiveOutcome.of(twins.data()).trial()))
                .flatMap(trial -> trial.record().verdicts().stream())
                .filter(verdict -> verdict.name().equals(Checks.PROGRESS))
                .toList();

        assertThat(verdicts).hasSize(4).containsOnly(verdicts.getLast());
        assertThat(verdicts.getLast().status()).isEqualTo(Verdict.Status.HELD);
    }

    private static void assertSameJudgement(String text, long seed) {
        RecordedAsLive twins = new RecordedAsLive(LiveTrialPlans.lasting("12s", text), seed);

        Map<String, Object> live =
                judgement(LiveOutcome.of(twins.data()).trial().record(), text);
        Map<String, Object> simulated = judgement(twins.simulated.record(), text);

        assertThat(live)
                .as(text)
                .containsKeys(Checks.PROGRESS, Checks.COMPLETE)
                .usingRecursiveComparison()
                .withEqualsForType(ReplayedTwinsTest::isClose, Double.class)
                .isEqualTo(simulated);
    }

    private static Map<String, Object> judgement(TrialRecord trial, String text) {
        Map<String, Object> all = new TreeMap<>(trial.measures());
        trial.censored().forEach((name, value) -> all.put("unended " + name, value));
        all.keySet()
                .removeIf(name -> NOT_REPLAYED.matcher(name).find()
                        || (text.contains("start: running")
                                && OF_ELECTIONS.matcher(name).find())
                        || (name.equals(Measures.OVERLOADED)
                                && UNSEEN.matcher(text).find()));
        trial.verdicts().stream()
                .filter(verdict -> List.of(Checks.PROGRESS, Checks.COMPLETE).contains(verdict.name()))
                .forEach(verdict -> all.put(verdict.name(), verdict));
        all.put(
                "splits",
                trial.times().stream()
                        .map(TimeSpent::measure)
                        .filter(name -> !name.equals(Measures.OUTAGE))
                        .sorted()
                        .toList());
        all.put(
                "faults",
                trial.faults().stream()
                        .map(band -> band.what() + " " + band.fromNanos() + ".." + Math.min(END, band.untilNanos()))
                        .sorted()
                        .toList());
        return all;
    }

    /** Roles are replayed a nanosecond late, which shows in long times. */
    private static boolean isClose(double one, double other) {
        return Math.abs(one - other) <= Math.abs(other) / 1e6;
    }
}
