package dev.drydock.scenario.discovery;

import static dev.drydock.scenario.discovery.Registry.assertFill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.text.Mistakes;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas of a workload that balancers find in a registry. */
class RegisteredContainersTest {
    private static final String HTTP = "consul: { check: { interval: 4s, timeout: 1s } }";
    private static final String TCP = "consul: { check: { tcp: true, interval: 4s } }";
    private static final String TTL = "consul: { check: { ttl: 3s } }";
    private static final String DNS = "consul: { check: { ttl: 3s }, read: dns, refresh: 2s }";
    private static final String ETCD = "etcd: { ttl: 3s }";
    private static final String ZOOKEEPER = "zookeeper: { sessionTimeout: 3s, tickTime: 500ms }";
    private static final String LEASES = "ttl: 3s, heartbeat: 1s, read: watch";

    static final List<String> ALL = List.of(HTTP, TCP, TTL, DNS, ETCD, ZOOKEEPER, LEASES);
    private static final String DEAD_LISTED = "discovery.deadListed";
    private static final String NEW_WAIT = "discovery.newWait";

    /** Three replicas, one on each machine, that get 20 requests a second for 30 s. */
    private static Registry replicas(String discovery, String orchestrator, String web) {
        Registry registry = Registry.of(discovery)
                .with("duration=30s")
                .with("measure.warmup=0s")
                .with("machines={ count: " + (orchestrator.equals("compose") ? 1 : 3) + " }")
                .with("nodes={ orchestrator: " + orchestrator + ", containers: { web: { replicas: 3, " + web + " } } }")
                .with("services.api.servers={ containers: web }")
                .with("services.api.caller={ timeout: 500ms }")
                .with("services.api.traffic.arrivals={ constant: 20/s }");
        return discovery.startsWith("ttl")
                ? registry.with("nodes.group={ protocol: raft, count: 3 }")
                        .with("nodes.raft={ electionTimeout: 1s..2s, heartbeat: 200ms }")
                : registry;
    }

    private static Registry pods(String discovery, String web) {
        return replicas(discovery, "kubernetes", web);
    }

    private static Registry updated(Registry registry) {
        return registry.with("nodes.changes=[{ at: 2s, update: web }]");
    }

    private static TrialRecord trial(Registry registry) {
        return registry.trials(1).getFirst();
    }

    private static double lost(TrialRecord trial) {
        return trial.measures().get("errors") * trial.measures().get("arrivals") * 30;
    }

    private static Cause cause(TrialRecord trial) {
        return trial.causes().stream()
                .filter(each ->
                        each.of().owner().equals("api") && each.of().noun().equals("request"))
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow()
                .cause();
    }

    @ParameterizedTest
    @FieldSource("ALL")
    void aTrialBeginsWithItsReplicasListed(String discovery) {
        for (String orchestrator : List.of("kubernetes", "swarm", "compose")) {
            TrialRecord trial = trial(replicas(discovery, orchestrator, "").with("duration=8s"));

            assertThat(trial.measures())
                    .containsEntry("errors", 0.0)
                    .containsEntry("discovery.stale", 0.0)
                    .doesNotContainKey(NEW_WAIT);
            assertThat(trial.loads()).hasSize(3);
        }
    }

    @ParameterizedTest
    @FieldSource("ALL")
    @Tag("simulation")
    void anUpdateThatWaitsAndStopsGracefullyLosesNothing(String discovery) {
        String graceful = "shutdownDelay: 2500ms, ";
        for (Registry registry : List.of(
                pods(discovery, graceful + "minReady: 5s, rollout: { maxSurge: 1, maxUnavailable: 0 }")
                        .with("services.api.balancer.connections={ mode: client, resolve: on-change }"),
                replicas(discovery, "swarm", graceful + "update: { order: start-first, delay: 1s }"))) {
            TrialRecord trial = trial(updated(registry));

            assertThat(trial.measures())
                    .containsEntry("errors", 0.0)
                    .containsEntry("discovery.expired", 0.0)
                    .containsEntry("discovery.livingRemoved", 0.0)
                    .doesNotContainKey(DEAD_LISTED);
            assertThat(trial.loads()).hasSize(6).allMatch(load -> load.utilisation() > 0);
        }
    }

    /**
     * The new pod answers 0.5 s after its start, and passes its first check U = 0 to 4 s later. It counts as ready V = 0
     * to 1 s after its start, and the old one leaves 2 s after that. So the list is empty for max(0, U - V - 1.5 s), on
     * average (4 + 1 / 12) / 8 = 0.51 s, with a standard error of 0.08 s in 60 trials.
     */
    @Test
    @Tag("simulation")
    void kubernetesDoesNotWaitForConsul() {
        Registry one = updated(pods(HTTP, "preStop: 2s, shutdownDelay: 100ms"))
                .with("nodes.containers.web.replicas=1")
                .with("duration=10s");

        assertThat(one.over(60, trial -> trial.measures().get("discovery.lost.new") / 20)
                        .getAverage())
                .isCloseTo(0.51, within(0.2));
        Cause cause = cause(one.trials(8).stream()
                .max(Comparator.comparingDouble(RegisteredContainersTest::lost))
                .orElseThrow());
        assertThat(cause.key()).isEqualTo("minReady");
        assertThat(cause.reason()).isEqualTo("old web pods left before Consul listed the new ones (minReady: 0s)");
        for (String cure : List.of(
                "nodes.containers.web.minReady=3s",
                "services.api.balancer.discovery.consul.check.interval=1s",
                "services.api.balancer.discovery.consul.check.status=passing")) {
            assertThat(one.with(cure).over(8, RegisteredContainersTest::lost).getMax())
                    .isZero();
        }
    }

    /** A stopped pod stays in a DNS answer for 0 to 2 s, however long its preStop was. */
    @Test
    @Tag("simulation")
    void aShutdownDelayOutlastsTheListsAndPreStopDoesNot() {
        Registry scaled = pods(DNS, "preStop: 3s")
                .with("nodes.changes=[{ at: 1s, scale: web, to: 2 }]")
                .with("duration=8s");

        assertFill(scaled.seconds(20, DEAD_LISTED), 0, 2);
        Registry brief = scaled.with("nodes.containers.web.shutdownDelay=1s");
        assertThat(brief.over(20, trial -> trial.measures().getOrDefault(DEAD_LISTED, 0.0) / 1e9)
                        .getMax())
                .isBetween(0.6, 1.02);
        Cause cause = cause(scaled.trials(5).stream()
                .max(Comparator.comparingDouble(RegisteredContainersTest::lost))
                .orElseThrow());
        assertThat(cause.key()).isEqualTo("shutdownDelay");
        assertThat(cause.reason()).contains("DNS answers up to 2 s old (shutdownDelay: 0s)");
    }

    @Test
    void promptDeregistrationsDoNotDiluteTheTimeOfADeadServer() {
        TrialRecord trial = trial(updated(pods(ETCD, "")).with("machines.faults=[{ at: 20s, crash: m1 }]"));

        assertThat(trial.measures().get(DEAD_LISTED) / 1e9).isBetween(1.5, 3.6);
    }

    @Test
    void aReplicaCanReportThatItIsIdleBeforeItIsListed() {
        TrialRecord trial =
                trial(updated(pods(HTTP, "minReady: 5s, shutdownDelay: 1s")).with("services.api.balancer.policy=jiq"));

        assertThat(trial.loads()).hasSize(6).allMatch(load -> load.utilisation() > 0);
    }

    @Test
    void rollbacksAndDrainsReplaceWhatIsListed() {
        TrialRecord trial = trial(pods(ETCD, "shutdownDelay: 1s, minReady: 1s")
                .with("nodes.changes=[{ at: 1s, update: web }, { at: 11s, rollback: web }, { at: 22s, drain: m1 }]"));

        assertThat(trial.measures()).containsEntry("errors", 0.0).containsEntry("discovery.expired", 0.0);
        assertThat(trial.loads()).hasSizeGreaterThan(9).allMatch(load -> load.utilisation() > 0);
    }

    /** 20 requests a second need four replicas at 5.1/s. With their checks, which are no requests, it would be five. */
    @Test
    void anAutoscalerAddsReplicasThatGetRequests() {
        TrialRecord trial =
                trial(pods("consul: { check: { interval: 1s } }", "autoscale: { min: 1, max: 9, requests: 5.1/s }")
                        .with("duration=90s"));

        assertThat(trial.loads()).hasSize(4).allMatch(load -> load.utilisation() > 0);
    }

    @Test
    void aShutdownDelayOfConsumersGetsARemark() throws Mistakes {
        Registry consumers = pods(ETCD, "shutdownDelay: 1s")
                .with("services.api.servers={ count: 1 }")
                .with("queues.jobs={ rabbitmq: {}, publish: { constant: 1/s }, consumers: { containers: web } }");

        assertThat(consumers.load().remarks()).anyMatch(each -> each.toString().contains("shutdownDelay"));
        assertThat(pods(ETCD, "shutdownDelay: 1s").load().remarks())
                .noneMatch(each -> each.toString().contains("shutdownDelay"));
    }

    @Test
    void readinessDoesNotMatter() {
        TrialRecord trial = trial(pods(ETCD, "probes: { readiness: { initialDelay: 20s } }")
                .with("measure.start=cold")
                .with("measure.warmup=5s"));

        assertThat(trial.measures()).containsEntry("errors", 0.0);
    }

    /** Sessions and leases of 3 s were renewed up to 1.5 s before, and expire within a tick or a round of 0.5 s. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ETCD + "| 1.5 | 3.6 | ttl",
                ZOOKEEPER + "| 2 | 3.8 | sessionTimeout",
                LEASES + "| 2 | 3.3 | ttl",
                HTTP + "| 5 | 20 | gossip_lan",
                TTL + "| 5 | 20 | gossip_lan"
            })
    @Tag("simulation")
    void aReplicaOnALostMachineIsListedUntilTheRegistryNotices(String discovery, double from, double to, String key) {
        for (String fault : List.of("crash", "cut")) {
            TrialRecord trial = trial(pods(discovery, "")
                    .with("duration=40s")
                    .with("machines.faults=[{ at: 2s, for: 22s, " + fault + ": m2 }]"));
            double listed = trial.measures().get(DEAD_LISTED + ".longest") / 1e9;

            assertThat(listed).isBetween(from, to);
            assertThat(trial.measures().get("discovery.lost.dead")).isCloseTo(listed * 20 / 3, within(3.0));
            assertThat(cause(trial).key()).isEqualTo(key);
            assertThat(trial.measures()).containsEntry("discovery.expired", 1.0).containsKey(NEW_WAIT);
            assertThat(trial.censored()).doesNotContainKeys(NEW_WAIT, DEAD_LISTED);
        }
    }

    @Test
    void replicasOfOneMachineLeaveConsulTogether() {
        TrialRecord trial = trial(replicas(HTTP, "compose", "").with("machines.faults=[{ at: 2s, crash: m1 }]"));

        assertThat(Registry.times(trial, "gossip has found"))
                .hasSize(3)
                .allSatisfy(time -> assertThat(time)
                        .isCloseTo(Registry.times(trial, "gossip has found").getFirst(), within(0.02)));
    }

    @ParameterizedTest
    @ValueSource(strings = {HTTP, TTL, ETCD, ZOOKEEPER, LEASES})
    @Tag("simulation")
    void aReplicaThatHangsIsRemovedAndComesBack(String discovery) {
        TrialRecord trial = trial(pods(discovery, "sickens: { after: 5s, for: 12s }"));

        assertThat(trial.measures()).containsEntry("discovery.expired", 3.0);
        assertThat(trial.measures().get(DEAD_LISTED + ".longest") / 1e9).isBetween(1.0, 5.1);
        assertThat(trial.measures().get(NEW_WAIT + ".longest") / 1e9).isLessThan(4.1);
        assertThat(trial.causes()).noneMatch(each -> each.cause().reason().contains("readiness"));
    }

    @Test
    void aTcpCheckPassesWhileAReplicaHangs() {
        TrialRecord trial = trial(pods(TCP, "sickens: { after: 5s, for: 12s }"));

        assertThat(trial.measures()).containsEntry("discovery.expired", 0.0).containsEntry(DEAD_LISTED, 12e9);
    }

    @ParameterizedTest
    @FieldSource("ALL")
    void aContainerThatRunsOutOfMemoryRegistersAgain(String discovery) {
        TrialRecord trial = trial(
                replicas(discovery, "compose", "restart: always, start: 8s, uses: 1MiB, leak: 1MiB, memoryLimit: 16MiB")
                        .with("nodes.containers.web.replicas=1"));

        assertThat(trial.measures()).containsEntry("discovery.expired", 1.0).containsKey(NEW_WAIT);
        assertThat(trial.censored()).doesNotContainKeys(NEW_WAIT, DEAD_LISTED);
        assertThat(trial.causes())
                .anyMatch(each -> each.cause().reason().contains("ran out of memory, which stayed listed"));
    }

    /** Swarm replaces each task that exits, and Consul's agents never hear that the old one is gone. */
    @Test
    @Tag("simulation")
    void deadContainersCostNoEvents() {
        Registry churn = replicas(
                        "consul: { check: { interval: 1s } }", "swarm", "exits: { after: 3s }, replaced: { delay: 0s }")
                .with("services.api.traffic.arrivals={ constant: 1/s }");

        assertThat((double) trial(churn.with("duration=400s")).events()
                        / (double) trial(churn.with("duration=100s")).events())
                .isBetween(3.5, 4.3);
    }

    @ParameterizedTest
    @ValueSource(strings = {TTL, ETCD, ZOOKEEPER, LEASES})
    @Tag("simulation")
    void aNodeThatMissedAnUpdateCatchesUpFromASnapshot(String discovery) {
        TrialRecord trial = trial(updated(pods(discovery, "shutdownDelay: 1s, minReady: 1s"))
                .with("nodes.raft.snapshotEvery=2")
                .with("faults=[{ at: 1s, for: 20s, crash: follower }]"));

        assertThat(trial.loads()).hasSize(6);
        assertThat(trial.censored()).doesNotContainKeys(NEW_WAIT, DEAD_LISTED);
    }
}
