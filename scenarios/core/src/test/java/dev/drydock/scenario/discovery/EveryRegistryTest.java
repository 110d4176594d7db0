package dev.drydock.scenario.discovery;

import static dev.drydock.scenario.discovery.Registry.times;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.text.Mistakes;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every system. */
class EveryRegistryTest {

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper: {}", "etcd: {}", "consul: {}", "consul: { read: dns, check: { ttl: 3s } }"})
    void aTrialStartsInTheSteadyState(String system) {
        Map<String, Double> measures = Registry.of(system).trials(1).getFirst().measures();

        assertThat(measures)
                .containsEntry("errors", 0.0)
                .containsEntry("discovery.stale", 0.0)
                .containsEntry("discovery.expired", 0.0)
                .doesNotContainKeys("discovery.deadListed", "discovery.newWait", "firstLeader");
        assertThat(measures).containsEntry("leaderless.total", 0.0).containsEntry("leaderless.longest", 0.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper: { sessionTimeout: 4s }", "etcd: { ttl: 4s }", "consul: { check: { ttl: 4s } }"})
    void onlyLongPausesForGarbageCollectionRemoveLivingServers(String system) {
        for (String lasting : List.of("200ms", "8s")) {
            double removed = Registry.of(system)
                    .with("services.api.servers.pauses={ every: { exponential: 10s }, lasting: " + lasting + " }")
                    .trials(1)
                    .getFirst()
                    .measures()
                    .get("discovery.livingRemoved");

            assertThat(removed > 0).as(lasting).isEqualTo(lasting.equals("8s"));
        }
    }

    @Test
    void aLeaderThatReplaysItsLogExpiresNoLeaseAgain() {
        Registry registry = Registry.of("ttl: 3s, heartbeat: 1s")
                .with("nodes={ group: { protocol: multi-paxos, count: 1 } }")
                .serverFaults("{ at: 5s, crash: s1 }")
                .nodeFaults("{ at: 10s, crash: n1, for: 100ms }");

        assertThat(registry.trials(1).getFirst().measures()).containsEntry("discovery.expired", 1.0);
    }

    @Test
    void aListIsStaleForAsLongAsItHasAFrozenServer() {
        Map<String, Double> measures = Registry.of("etcd: {}")
                .serverFaults("{ at: 5s, pause: s3 }")
                .trials(1)
                .getFirst()
                .measures();

        assertThat(measures.get("discovery.stale") * 60e9).isCloseTo(measures.get("discovery.deadListed"), within(1e3));
    }

    @Test
    void checksAreNotCountedAsRequests() {
        TrialRecord trial =
                Registry.of("consul: { check: { interval: 1s } }").trials(1).getFirst();

        assertThat(trial.loads().stream().mapToLong(load -> load.requests()).sum())
                .isBetween(59L, 60L);
    }

    @Test
    void aKeyWithoutEffectInOneValueOfASweepIsReported() throws Mistakes {
        Registry swept = Registry.of("etcd: {}")
                .with("sweep.services.api.balancer.discovery={ e: { etcd: {} }, c: { consul: { refresh: 60s } } }");

        assertThat(swept.load().remarks().toString()).contains("consul.refresh has no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper: {}", "etcd: {}", "consul: {}"})
    void aServerThatIsDrainedLeavesAtOnceAndLosesNothing(String system) {
        TrialRecord trial = Registry.of(system)
                .serverFaults("{ at: 5.5s, drain: s3 }")
                .trials(1)
                .getFirst();

        assertThat(times(trial, "stops using s3").getFirst()).isBetween(5.5, 5.51);
        assertThat(trial.measures())
                .containsEntry("discovery.livingRemoved", 0.0)
                .containsEntry("discovery.expired", 0.0);
    }

    @Test
    void requestsAreLostUnlessARetrySavesThem() {
        Registry registry = Registry.of("etcd: {}")
                .serverFaults("{ at: 5s, crash: s3 }")
                .with("services.api.traffic.arrivals.constant=50/s");
        Map<String, Double> plain = registry.trials(1).getFirst().measures();
        Map<String, Double> retried = registry.with("services.api.caller.retries.most=1")
                .trials(1)
                .getFirst()
                .measures();

        assertThat(plain.get("discovery.lost.dead"))
                .isCloseTo(3_000 * plain.get("errors"), within(1.0))
                .isCloseTo(10 * plain.get("discovery.deadListed") / 1e9, within(1.0));
        assertThat(retried).containsEntry("discovery.lost.dead", 0.0).containsEntry("errors", 0.0);
    }

    @Test
    void requestsAreLostWhileTheOnlyServerWaitsForItsFirstCheck() {
        Map<String, Double> measures = Registry.of("consul: {}")
                .with("services.api.servers={ count: 1, faults: [ { at: 0s, for: 10s, crash: s1 } ] }")
                .with("services.api.traffic.arrivals.constant=50/s")
                .trials(1)
                .getFirst()
                .measures();

        assertThat(measures.get("discovery.lost.new"))
                .isPositive()
                .isCloseTo(50 * measures.get("discovery.newWait") / 1e9, within(1.0));
    }

    /** Whatever happens to nodes and servers, the lists are right again some minutes after it has ended. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "raft, 'zookeeper: { sessionTimeout: 4s }'",
        "multi-paxos, 'zookeeper: { sessionTimeout: 1s, tickTime: 100ms }'",
        "raft, 'etcd: { ttl: 2s }'",
        "multi-paxos, 'etcd: { ttl: 5s, require-leader: true, keepalive-time: 2s }'",
        "raft, 'consul: { check: { interval: 1s }, performance: { raft_multiplier: 1 } }'",
        "raft, 'consul: { check: { ttl: 2s }, stale: true }'",
        "multi-paxos, 'consul: { check: { tcp: true, status: passing }, read: dns }'"
    })
    void theListsRecoverFromRandomFaults(String protocol, String system) {
        List<String> kinds =
                List.of("crash: 1 of all", "crash: 1 of all, silent: true", "pause: 1 of all", "drain: 1 of all");
        String often = IntStream.range(0, 48)
                .mapToObj(each -> "{ at: 0s..60s, for: 10ms..9s, " + kinds.get(each % kinds.size()) + " }, ")
                .collect(Collectors.joining());
        Registry registry = Registry.of(system)
                .with("duration=" + (system.startsWith("consul") ? "5m" : "3m"))
                .with("nodes={ group: { protocol: " + protocol + " }, " + protocol + ": { snapshotEvery: 7 } }")
                .with("network={ latency: 1ms..30ms }")
                .with("services.api.balancer.count=3")
                .nodeFaults("{ random: [crash, partition, oneWay, pause, loss], every: { exponential: 3s },"
                        + " lasting: 500ms..15s, until: 60s }")
                .serverFaults(often + "{ at: 0s, for: 1s, crash: s2 }, { at: 30s, crash: s1 }");

        for (TrialRecord trial : registry.trials(Integer.getInteger("drydock.trials", 8))) {
            assertThat(trial.measures().get("discovery.deadListed")).isPositive();
            assertThat(trial.tracks())
                    .as("trial " + trial.number())
                    .filteredOn(track -> track.name().startsWith("discovery."))
                    .extracting(track -> track.values().getLast())
                    .containsExactly(0.0, 0.0, 0.0);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zookeper: {} | did you mean 'zookeeper'",
                "zookeeper: { sessionTimeoutMs: 4s } | did you mean 'sessionTimeout'",
                "zookeeper: { ticktime: 2s } | did you mean 'tickTime'",
                "zookeeper: { minSessionTimeout: 50s } | must be at most maxSessionTimeout",
                "etcd: { electionTimeout: 2s } | did you mean 'election-timeout'",
                "etcd: { ttl: 1500ms } | must be whole seconds",
                "etcd: {}, ttl: 3s | ttl is a key of the generic registry",
                "etcd: {}, consul: {} | either etcd or consul",
                "consul: { check: { DeregisterCriticalServiceAfter: 1m } } | did you mean 'deregister_critical_service_after'",
                "consul: { check: { http: true, ttl: 5s } } | only one of http, tcp and ttl",
                "consul: { raft_multiplier: 1 } | belongs under 'performance'",
                "consul: { interval: 1s } | belongs under 'check'"
            })
    void aWrongSettingIsRefusedWithTheRightOne(String discovery, String message) {
        assertThatThrownBy(Registry.of(discovery)::load).hasMessageContaining(message);
    }

    @Test
    void servicesShareOneRegistry() {
        assertThatThrownBy(
                        Registry.of("etcd: {}")
                                        .with(
                                                "services.db={ traffic: {}, balancer: { policy: random, discovery: { consul: {} } } }")
                                ::load)
                .hasMessageContaining("api uses etcd and db uses Consul");
    }
}
