package dev.drydock.scenario.discovery;

import static dev.drydock.scenario.discovery.Registry.assertFill;
import static dev.drydock.scenario.discovery.Registry.lastElection;
import static dev.drydock.scenario.discovery.Registry.times;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.registry.zookeeper.TickGrid;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of ZooKeeper, and means that were measured on ZooKeeper 3.8. */
class ZooKeeperTest {
    private static final long MILLI = 1_000_000;
    private static final String DEAD = "discovery.deadListed";

    private static Registry killed(String settings) {
        return Registry.of("zookeeper: { " + settings + " }").serverFaults("{ at: 5s, crash: s3 }");
    }

    @Test
    void aSessionExpiresAtTheFirstTickStrictlyAfterItsTimeout() {
        TickGrid even = new TickGrid(2_000 * MILLI, 0);

        assertThat(even.expiry(1_900 * MILLI, 4_000 * MILLI)).isEqualTo(6_000 * MILLI);
        assertThat(even.expiry(2_000 * MILLI, 4_000 * MILLI)).isEqualTo(8_000 * MILLI);
    }

    @Test
    void sessionsThatEndAtDifferentTimesExpireOnOneGrid() {
        TrialRecord trial = killed("sessionTimeout: 4s")
                .serverFaults("{ at: 5s, crash: s1 }, { at: 11.3s, crash: s2 }, { at: 18.9s, pause: s3 }")
                .trials(1)
                .getFirst();
        List<Double> removals = times(trial, "session has expired");

        assertThat(removals)
                .hasSize(3)
                .allSatisfy(time -> assertThat(Math.IEEEremainder(time - removals.getFirst(), 2))
                        .isCloseTo(0, within(0.01)));
    }

    /** From 2T/3 to T, a tick, and half a tick until the leader's ping. */
    @ParameterizedTest
    @CsvSource({"1s, 4", "60s, 40"})
    void theTimeoutIsKeptBetweenTwoAndTwentyTicks(String asked, double granted) throws Mistakes {
        Registry registry = killed("sessionTimeout: " + asked);
        DoubleSummaryStatistics dead = registry.seconds(20, DEAD);

        assertThat(dead.getMin()).isGreaterThan(2 * granted / 3);
        assertThat(dead.getMax()).isLessThan(granted + 3);
        assertThat(registry.load().remarks().toString()).contains("counts as " + (int) granted + "s");
    }

    @Test
    void fiveChangesBeforeTheWatchIsSetAgainAreOneEvent() {
        String five = "{ at: 5s, drain: s1 }, { at: 5.001s, drain: s2 }, { at: 5.002s, drain: s3 },"
                + " { at: 5.003s, drain: s4 }, { at: 5.004s, drain: s5 }";
        for (Map.Entry<String, Integer> system :
                Map.of("zookeeper: {}", 1, "etcd: {}", 5).entrySet()) {
            TrialRecord trial = Registry.of(system.getKey())
                    .serverFaults(five)
                    .with("network.latency=10ms")
                    .with("nodes.group={ protocol: raft, count: 1 }")
                    .trials(1)
                    .getFirst();

            assertThat(times(trial, "stops using")).as(system.getKey()).hasSize(system.getValue());
        }
    }

    /** The machine of that measurement was busy, and its elections took about 0.6 s. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "4s, '', 4.61",
        "10s, '', 9.62",
        "4s, '{ at: 5s, crash: leader }', 5.73",
        "10s, '{ at: 5s, crash: leader }', 11.82"
    })
    void aKilledServerIsListedAsLongAsWasMeasured(String timeout, String fault, double measured) {
        DoubleSummaryStatistics dead = killed("sessionTimeout: " + timeout)
                .nodeFaults(fault)
                .with("nodes={ group: { protocol: raft }, raft: { electionDelay: 600ms } }")
                .with("duration=20s")
                .seconds(60, DEAD);

        assertThat(dead.getAverage()).isCloseTo(measured, within(0.35));
    }

    @Test
    void aKilledLeaderIsReplacedAtOnceAndAFrozenOneAfterSyncLimit() {
        Registry registry = Registry.of("zookeeper: { tickTime: 500ms, sessionTimeout: 4s }")
                .with("duration=12s");

        assertThat(registry.nodeFaults("{ at: 5s, crash: leader }")
                        .over(20, trial -> lastElection(trial) - 5)
                        .getAverage())
                .isBetween(0.36, 0.45);
        assertThat(registry.nodeFaults("{ at: 5s, pause: leader }")
                        .over(20, trial -> lastElection(trial) - 5)
                        .getAverage())
                .isBetween(2.6, 2.95);
    }

    @ParameterizedTest
    @CsvSource({"'crash: [n1, n2]', 38, 41.5", "'partition: [n1, n2, n3]', 27, 32"})
    void aLeaderWithoutAMajorityStepsDownAndNoSessionExpires(String fault, double least, double most) {
        Registry registry =
                Registry.of("zookeeper: { sessionTimeout: 20s }").nodeFaults("{ at: 5s, for: 39s, " + fault + " }");

        for (TrialRecord trial : registry.trials(10)) {
            assertThat(trial.measures().get("leaderless.total") / 1e9).isBetween(least, most);
            assertThat(trial.measures()).containsEntry("discovery.expired", 0.0);
        }
    }

    /** With timeouts of the scenario's own, the registry holds back the timers of the protocol. */
    @ParameterizedTest
    @CsvSource({"{}", "{ electionTimeout: 200ms..400ms }"})
    void sparesDoNotCountTowardsTheMajority(String raft) {
        Registry registry = Registry.of("zookeeper: {}")
                .with("nodes.group={ protocol: raft, count: 6, spares: [n4, n5, n6] }")
                .with("nodes.raft=" + raft)
                .with("duration=25s")
                .nodeFaults("{ at: 15s, for: 6s, isolate: leader }");

        for (TrialRecord trial : registry.trials(3)) {
            assertThat(trial.timeline())
                    .as("changes of role within syncLimit")
                    .noneMatch(event -> event.timeNanos() > 15e9 && event.kind() == TimelineEvent.Kind.FOLLOWER);
        }
    }

    @Test
    void theClientsOfALeaderThatIsCutOffMoveAndKeepTheirSessions() {
        assertThat(Registry.of("zookeeper: {}")
                        .nodeFaults("{ at: 5s, isolate: leader }")
                        .over(10, trial -> trial.measures().get("discovery.expired"))
                        .getMax())
                .isZero();
    }

    @Test
    void sessionsOutliveTheirNodeAndALeader() {
        assertThat(Registry.of("zookeeper: { sessionTimeout: 4s }")
                        .nodeFaults("{ at: 5s, for: 5s, crash: leader }, { at: 20s, for: 5s, crash: n1 }")
                        .over(20, trial -> trial.measures().get("discovery.expired"))
                        .getMax())
                .isZero();
    }

    @Test
    void aServerThatWasFrozenForTooLongRegistersAgain() {
        DoubleSummaryStatistics wait = Registry.of("zookeeper: { sessionTimeout: 4s }")
                .serverFaults("{ at: 5s, for: 10s, pause: s3 }")
                .seconds(20, "discovery.newWait");

        assertFill(wait, 0, 1);
    }

    @ParameterizedTest
    @CsvSource({"90s, longer, 40s", "1s, shorter, 4s"})
    void theWarningAboutABoundOffersToKeepIt(String asked, String kind, String granted) {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("x.yaml", """
                scenario: x
                duration: 1s
                services:
                  api:
                    traffic: { arrivals: { constant: 1/s } }
                    balancer: { policy: random, discovery: { zookeeper: { sessionTimeout: %s } } }
                """.formatted(asked)));

        assertThat(run.run().warnings().toString())
                .contains("if you want the " + kind + " session", "otherwise ask for " + granted);
    }
}
