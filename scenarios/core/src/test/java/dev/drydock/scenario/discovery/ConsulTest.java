package dev.drydock.scenario.discovery;

import static dev.drydock.scenario.discovery.Registry.assertFill;
import static dev.drydock.scenario.discovery.Registry.lastElection;
import static dev.drydock.scenario.discovery.Registry.times;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.RegisteredService;
import dev.drydock.sim.registry.consul.ConsulSpec;
import dev.drydock.sim.registry.consul.Suspicion;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.trial.TrialSpec;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of Consul. */
class ConsulTest {
    private static final String DEAD = "discovery.deadListed";

    private static Registry consul(String settings, String fault) {
        return Registry.of("consul: { " + settings + " }").serverFaults(fault);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "'', crash, 0, 10",
        "'interval: 100ms', crash, 0, 1",
        "'', blackHole, 10, 20",
        "'', sinkhole, 0, 10",
        "'timeout: 2s', pause, 2, 12",
        "'failures_before_critical: 3', crash, 20, 30",
        "'timeout: 2s, failures_before_critical: 2', blackHole, 14, 24",
        "'ttl: 15s', pause, 10, 15"
    })
    void aCheckTurnsCritical(String check, String fault, double from, double to) {
        assertFill(
                consul("check: { " + check + " }", "{ at: 15s, " + fault + ": s3 }")
                        .seconds(30, DEAD),
                from,
                to);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | check.interval                 | until the next check (check.interval: 4s)
        3 | check.failures_before_critical | until enough checks had failed (check.failures_before_critical: 3)
        """)
    void aDeadServerThatStaysListedIsExplainedByTheFailuresThatItTakes(int failures, String key, String rule) {
        TrialRecord trial = consul(
                        "check: { interval: 4s, failures_before_critical: " + failures + " }", "{ at: 15s, crash: s3 }")
                .with("services.api.traffic.arrivals.constant=50/s")
                .trials(1)
                .getFirst();

        assertThat(trial.causes()).anySatisfy(each -> {
            assertThat(each.cause().reason()).endsWith(rule);
            assertThat(each.cause().key()).endsWith(key);
        });
    }

    /**
     * Consul 1.7.3, measured, and NewStatusHandler in agent/checks/check.go: a new server is listed after its first check, and one that
     * has failed a check after the full number.
     */
    @ParameterizedTest
    @CsvSource({"'{ at: 0s, for: 10s, crash: s3 }', 0, 4", "'{ at: 5s, for: 10s, sinkhole: s3 }', 8, 12"})
    void onlyTheFirstResultCountsAtOnce(String fault, double from, double to) {
        assertFill(
                consul("check: { interval: 4s, success_before_passing: 3 }", fault)
                        .seconds(30, "discovery.newWait"),
                from,
                to);
    }

    /** Consul 1.7.3, measured: with the status passing and failures_before_critical 3, it is critical after one check. */
    @Test
    void aNewServerThatFailsItsFirstCheckIsCriticalAtOnce() {
        Registry registry = consul(
                "check: { interval: 4s, status: passing, failures_before_critical: 3 }",
                "{ at: 0s, for: 10s, crash: s3 }, { at: 10001ms, crash: s3 }");

        assertFill(registry.over(30, trial -> times(trial, "does not pass").getLast() - 10), 0, 4);
    }

    /** Consul 1.7.3, measured: a server that had not been checked yet was still registered after 130 s. */
    @Test
    void aNewServerIsNotDeregisteredBeforeItsFirstCheck() {
        Registry registry = consul(
                        "check: { interval: 5m, deregister_critical_service_after: 1m }",
                        "{ at: 0s, for: 1s, crash: s3 }")
                .with("duration=6m");

        for (TrialRecord trial : registry.trials(4)) {
            assertThat(times(trial, "deregisters")).isEmpty();
            assertThat(trial.censored()).doesNotContainKey("discovery.newWait");
        }
    }

    @ParameterizedTest
    @CsvSource({"tcp: true, pause", "ttl: 15s, blackHole"})
    void someChecksNeverNotice(String check, String fault) {
        assertThat(consul("check: { " + check + " }", "{ at: 15s, " + fault + ": s3 }")
                        .trials(1)
                        .getFirst()
                        .censored())
                .containsEntry(DEAD, 45e9);
    }

    @Test
    void aCriticalServerIsDeregisteredAfterAMinuteAtTheNextHalfMinute() {
        // Its only update is that of its start, at 1 s.
        List<TrialRecord> trials = consul(
                        "check: { ttl: 15s, deregister_critical_service_after: 30s }",
                        "{ at: 0s, for: 1s, crash: s3 }, { at: 2s, for: 110s, pause: s3 }")
                .with("duration=130s")
                .trials(30);

        for (TrialRecord trial : trials) {
            assertThat(times(trial, "check does not pass").getLast() - 1).isCloseTo(15, within(0.02));
            assertThat(trial.censored()).as("it stays away when it resumes").containsKey("discovery.newWait");
        }
        assertFill(
                trials.stream()
                        .mapToDouble(trial -> times(trial, "deregisters").getFirst() - 1)
                        .summaryStatistics(),
                75,
                105);
    }

    @ParameterizedTest
    @CsvSource({"5, 4", "100, 8", "1000, 12"})
    void aConfirmedSuspicionLastsFourSecondsForEachPowerOfTen(int agents, double seconds) {
        Suspicion suspicion = new Suspicion(ConsulSpec.Gossip.DEFAULTS, agents);
        // With three nodes and a balancer; the first probe that fails ends one to a few seconds after the crash.
        DoubleSummaryStatistics dead = consul("check: { interval: 1m }", "{ at: 5s, crash: s1, silent: true }")
                .with("services.api.servers.count=" + (agents - 4))
                .with("duration=30s")
                .seconds(10, DEAD);

        assertThat(suspicion.timeoutNanos(2) / 1e9).isEqualTo(seconds);
        assertThat(suspicion.timeoutNanos(0) / 1e9).isEqualTo(6 * seconds);
        assertThat(dead.getMin()).isBetween(seconds + 1, seconds + 1.6);
    }

    /**
     * memberlist 0.2.2, sendMsg in net.go. Consul 1.7.3, measured with six agents: a killed one had failed after 5.8 to 6.9 s, and
     * with the default gossip_interval after 5.1 to 8.0 s.
     */
    @Test
    void probesCarryTheNewsIfGossipIsRare() throws Mistakes {
        Registry registry = consul(
                        "check: { interval: 1m }, gossip_lan: { gossip_interval: 60s }",
                        "{ at: 5s, crash: s1, silent: true }")
                .with("services.api.servers.count=2")
                .with("duration=25s");

        assertThat(registry.seconds(20, DEAD).getAverage()).isCloseTo(6.3, within(1.0));
        assertThat(registry.load().remarks().toString()).contains("but counts as 1s, as probes carry news too");
    }

    @Test
    void aBlockingQueryReturnsAfterItsWaitAndUpToASixteenthMore() {
        TrialSpec spec = consul("wait: 5m", "").spec();
        DoubleSummaryStatistics returns = new DoubleSummaryStatistics();
        for (int seed = 1; seed <= 20; seed++) {
            Simulation simulation = new Simulation(seed);
            List<RegisteredService> services = spec.services().orElseThrow().registered();
            Directory directory = services.getFirst().discovery().directory(simulation, services, 3);
            ClusterRun.of(spec.cluster().orElseThrow(), simulation, new Tracing(simulation, null), directory)
                    .start();
            directory.subscribe("api", 0, servers -> {});
            while (!simulation.counts().sums().containsKey("consul.queries.returned")) {
                assertThat(simulation.stepUntil(400_000_000_000L)).isTrue();
            }
            returns.accept(simulation.now() / 1e9);
        }

        assertFill(returns, 300, 318.75);
    }

    @Test
    void cachesOfDnsAddUp() {
        String quick = "check: { ttl: 30ms }, read: dns, refresh: 1s";

        assertFill(consul(quick, "{ at: 15s, crash: s3 }").with("duration=18s").seconds(20, DEAD), 0.02, 1.03);
        assertFill(
                consul(quick + ", dns_config: { service_ttl: 4s }", "{ at: 15s, crash: s3 }")
                        .with("duration=22s")
                        .seconds(20, DEAD),
                0,
                5);
    }

    /** Consul 1.7.3, measured: with a service_ttl of 900ms its answers have the TTL 0, and with 1900ms the TTL 1. */
    @ParameterizedTest
    @CsvSource({"900ms, 0s, 0.13", "1900ms, 1s, 1.13"})
    void theTtlOfDnsIsRoundedDownToWholeSeconds(String ttl, String granted, double longest) throws Mistakes {
        Registry registry = consul(
                "check: { ttl: 30ms }, read: dns, refresh: 100ms, dns_config: { service_ttl: " + ttl + " }",
                "{ at: 5s, crash: s3 }");

        assertFill(registry.with("duration=8s").seconds(20, DEAD), 0.02, longest);
        assertThat(registry.load().remarks().toString()).contains("is " + ttl + ", but counts as " + granted);
    }

    /** Consul 1.7.3 needed 11.6 to 21.1 s, 15.4 s on average, and the catalog had the check up to 3 s later. */
    @Test
    void aCheckThatFailsWithoutALeaderIsRecordedSoonAfterTheElection() {
        Registry registry = consul("", "{ at: 15s, crash: s3 }").nodeFaults("{ at: 15s, crash: leader }");

        assertThat(registry.over(40, trial -> lastElection(trial) - 15).getAverage())
                .isCloseTo(15.4, within(1.5));
        assertFill(registry.over(40, trial -> times(trial, "does not pass").getFirst() - lastElection(trial)), 0, 3);
    }

    @Test
    void anOverloadFailsTheChecksOfLivingServers() {
        Map<String, Double> measures = consul("check: { interval: 1s, timeout: 1s }", "")
                .with("services.api.work=1s")
                .with("services.api.traffic.arrivals.constant=10/s")
                .trials(1)
                .getFirst()
                .measures();

        assertThat(measures.get("discovery.livingRemoved")).isGreaterThanOrEqualTo(5);
        assertThat(measures.get("discovery.lost.removed")).isCloseTo(600 * measures.get("errors"), within(1.0));
        assertThat(measures).containsEntry("discovery.lost.dead", 0.0).doesNotContainKey(DEAD);
    }
}
