package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.ServerLoad;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections between balancers and servers. Unless a test says otherwise, 100 requests a second take 1 ms each. */
class ConnectionsTest {
    private static final String STEADY = "traffic: { arrivals: { constant: 100/s } }, work: 1ms";
    private static final String FIRST = "policy: { pick-first: { shuffle: false } }";
    /** The third server is listed from 2 s on. */
    private static final String JOINS = "servers: { count: 3, faults: [{ at: 0s, for: 2s, drain: s3 }] }";

    private static TrialRecord run(int seconds, String... keys) {
        TrialRecord record =
                trial("duration: %ds\nservices: { api: { %s } }".formatted(seconds, String.join(", ", keys)));
        assertThat(record.verdicts()).allMatch(verdict -> verdict.status() == Verdict.Status.HELD);
        return record;
    }

    private static String fault(String fault) {
        return "servers: { count: 2, faults: [{ %s }] }".formatted(fault);
    }

    private static List<Long> requests(TrialRecord record) {
        return record.loads().stream().map(ServerLoad::requests).toList();
    }

    private static double of(TrialRecord record, String measure) {
        return record.measures().get(measure);
    }

    @Test
    void aTcpProxyChoosesOncePerConnection() {
        TrialRecord record = run(5, STEADY, "servers: { count: 4 }", "balancer: { policy: random, connections: {} }");

        assertThat(requests(record)).filteredOn(count -> count > 0).hasSize(1);
        assertThat(of(record, "connections.opened")).isEqualTo(1);
        assertThat(of(record, "connections.serversWithout")).isCloseTo(3, within(0.01));
        assertThat(of(record, "connections.age")).isCloseTo(2.5e9, within(0.02e9));
    }

    @Test
    void clientsShareTheStateOfTheirProxy() {
        for (String policy : List.of("round-robin", "haproxy-leastconn")) {
            TrialRecord record = run(
                    4,
                    STEADY,
                    "servers: { count: 4 }",
                    "balancer: { policy: %s, count: 8, assign: round-robin, connections: {} }".formatted(policy));

            assertThat(requests(record)).as(policy).allMatch(count -> count >= 99 && count <= 100);
        }
    }

    @Test
    void podsThatGetAMachineLateAreNewServers() {
        TrialRecord record = trial("""
                duration: 90s
                machines: { count: 2, cpu: 2, faults: [ { at: 0s, for: 40s, crash: m2 } ] }
                nodes: { orchestrator: kubernetes, containers: { web: { replicas: 4, cpu: 1 } } }
                services: { api: { %s, servers: { containers: web }, balancer: { count: 20, connections: {} } } }
                measure: { warmup: 70s, start: cold }
                """.formatted(STEADY));

        assertThat(of(record, "connections.serversWithout")).isEqualTo(2);
    }

    @Test
    void leastConnectionsCountsConnectionsAndAChannelPoolUsesAllInTurn() {
        TrialRecord record = run(
                4,
                STEADY,
                "servers: { count: 4 }",
                "balancer: { policy: least-outstanding, connections: { size: 4 } }");

        assertThat(requests(record)).allMatch(count -> Math.abs(count - 100) <= 1);
    }

    /** With one server of ample cores, a pool of two is M/M/2 at a load of 50 %: it waits a third of the mean work. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: http1, size: 2",
                "streams: 2",
                "protocol: http2, streams: 1, size: 2",
                "mode: http-proxy, protocol: http1, size: 2"
            })
    void requestsWaitForAConnectionAsErlangSays(String pool) {
        TrialRecord record = run(
                400,
                "traffic: { arrivals: { poisson: 100/s } }, work: { exponential: 10ms }, servers: { cores: 100 }",
                "balancer: { policy: random, connections: { %s } }".formatted(pool));

        assertThat(of(record, "wait.mean")).isZero();
        assertThat(of(record, "connections.wait")).isCloseTo(10e6 / 3, within(0.3e6));
        assertThat(of(record, "sojourn.mean")).isCloseTo(40e6 / 3, within(0.5e6));
    }

    @Test
    void aNewConnectionCostsARoundTripAndWork() {
        String balancer =
                "balancer: { policy: random, latency: 1ms, connections: { protocol: http1, maxRequests: 1, %s } }";

        assertThat(of(run(1, STEADY, balancer.formatted("")), "sojourn.mean")).isEqualTo(5e6);
        assertThat(of(run(1, STEADY, balancer.formatted("connect: 4ms")), "sojourn.mean"))
                .isEqualTo(7e6);
        assertThat(of(run(1, STEADY, balancer.formatted("connectCost: 2ms")), "utilisation"))
                .isCloseTo(0.3, within(0.01));
    }

    /** A slow start opens many connections, of which one is enough afterwards. */
    @ParameterizedTest
    @CsvSource({"reuse: lifo, 1", "reuse: fifo, 10", "'reuse: fifo, maxIdle: 3', 3"})
    void theOrderOfReuseDecidesWhetherSpareConnectionsExpire(String keys, double left) {
        TrialRecord record = trial("""
            duration: 10s
            measure: { warmup: 5s }
            services:
              api: { %s, servers: { faults: [{ at: 0s, for: 200ms, pause: s1 }] },
                     balancer: { policy: random, connections: { protocol: http1, size: 10, idleTimeout: 1s, %s } } }
            """.formatted(STEADY, keys));

        assertThat(of(record, "connections.open")).isEqualTo(left);
    }

    @Test
    void aMaximumAgeHasJitter() {
        String balancer = "balancer: { policy: random, connections: { maxAge: 1005ms, jitter: %s } }";

        assertThat(of(run(20, STEADY, balancer.formatted("0%")), "connections.opened"))
                .isEqualTo(20);
        assertThat(of(run(200, STEADY, balancer.formatted("100%")), "connections.age"))
                .as("requests are more likely on connections that last")
                .isCloseTo(2e9 / 3, within(0.06e9));
    }

    @Test
    void pickFirstWithoutShufflingHerds() {
        String balancer = "balancer: { count: 40, %s, connections: {} }";

        assertThat(requests(run(5, STEADY, "servers: { count: 3 }", balancer.formatted(FIRST))))
                .endsWith(0L, 0L);
        assertThat(requests(run(5, STEADY, "servers: { count: 3 }", balancer.formatted("policy: pick-first"))))
                .doesNotContain(0L);
    }

    /** The new server gets a third of the requests from the look-up on. */
    @ParameterizedTest
    @CsvSource({
        "mode: client, 0",
        "'mode: client, maxAge: 1s', 333",
        "'mode: client, maxAge: 35s, jitter: 0%', 167",
        "'mode: client, maxAge: 1s, resolveInterval: 10s', 1000",
        "'mode: client, resolve: on-change', 1267",
        "mode: http-proxy, 1267"
    })
    void roundRobinFindsANewServerOnlyWhenItLooksAgain(String keys, long expected) {
        TrialRecord record =
                run(40, STEADY, JOINS, "balancer: { policy: round-robin, connections: { %s } }".formatted(keys));

        assertThat(requests(record).get(2)).isCloseTo(expected, within(5L));
        assertThat(of(record, "errors")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"mode: tcp-proxy, 400", "mode: client, 400", "'resolve: on-change', 100", "mode: http-proxy, 100"})
    void aServerThatIsOnlyUnlistedKeepsItsConnectionsUnlessTheClientKnows(String keys, long kept) {
        TrialRecord record = run(
                4, STEADY, fault("at: 1s, drain: s1"), "balancer: { %s, connections: { %s } }".formatted(FIRST, keys));

        assertThat(requests(record).getFirst()).isCloseTo(kept, within(2L));
        assertThat(of(record, "errors")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, "policy: round-robin", "policy: least-outstanding", "policy: ring-hash"})
    void aClientLeavesACrashedServerAtOnce(String policy) {
        TrialRecord record = run(
                4,
                STEADY,
                fault("at: 1005ms, crash: s1"),
                "balancer: { %s, connections: { mode: client } }".formatted(policy));

        assertThat(of(record, "errors")).isZero();
        assertThat(of(record, "connections.broken")).isEqualTo(1);
    }

    /** Attempts to connect follow after about 0, 1, 2.6 and 5.2 s. */
    @Test
    void roundRobinReconnectsWithBackoff() {
        TrialRecord record = run(
                10,
                STEADY,
                fault("at: 5ms, for: 3500ms, crash: s1"),
                "balancer: { policy: round-robin, connections: { mode: client } }");

        assertThat(of(record, "connections.failed")).isEqualTo(3);
        assertThat(requests(record).getFirst()).isBetween(180L, 300L);
    }

    @ParameterizedTest
    @CsvSource({"'crash: s1, silent: true', 0.06", "pause: s1, 0.55"})
    void aKeepaliveFindsASilentServerButAMaximumAgeDoesNot(String silence, double errors) {
        String servers = fault("at: 1005ms, " + silence);
        String balancer = "balancer: { %s, connections: { connectTimeout: 1s, %s } }";

        assertThat(of(run(10, STEADY, servers, balancer.formatted(FIRST, "maxAge: 2s")), "lost"))
                .isCloseTo(0.9, within(0.01));
        TrialRecord pinged =
                run(20, STEADY, servers, balancer.formatted(FIRST, "keepalive: { time: 10s, timeout: 1s }"));
        assertThat(of(pinged, "errors")).isCloseTo(errors, within(0.01));
        assertThat(of(pinged, "unfinished")).isZero();
    }

    @Test
    void aShortPauseBreaksNothing() {
        TrialRecord record = run(
                15,
                STEADY,
                fault("at: 1s, for: 10500ms, pause: s1"),
                "balancer: { %s, connections: { keepalive: { time: 10s, timeout: 1s } } }".formatted(FIRST));

        assertThat(of(record, "lost")).isZero();
    }

    @Test
    void aMachineThatReturnsResetsItsConnections() {
        TrialRecord record = run(
                10,
                STEADY,
                fault("at: 1005ms, for: 2s, crash: s1, silent: true"),
                "balancer: { %s, connections: {} }".formatted(FIRST));

        assertThat(of(record, "errors")).isCloseTo(0.2, within(0.01));
        assertThat(of(record, "unfinished")).isZero();
    }

    @Test
    void aTimeoutClosesAConnectionOfHttp1ButNotOfGrpc() {
        String keys =
                STEADY + ", caller: { timeout: 5ms }, " + fault("at: 1005ms, blackHole: s1") + ", balancer: { " + FIRST;

        assertThat(of(run(2, keys + ", connections: { protocol: http1 } }"), "connections.opened"))
                .isCloseTo(99, within(1.0));
        assertThat(of(run(2, keys + ", connections: {} }"), "connections.opened"))
                .isEqualTo(1);
    }

    @Test
    void aHandshakeThatHangsHoldsUpOnlyItsOwnRequest() {
        TrialRecord record = run(
                4,
                STEADY,
                "caller: { timeout: 5ms }",
                fault("at: 0s, crash: s1, silent: true"),
                "balancer: { policy: round-robin, connections: { protocol: http1, maxRequests: 1 } }");

        assertThat(of(record, "errors")).isCloseTo(0.5, within(0.01));
    }

    @Test
    void aClientConnectsOnlyToItsSubset() {
        TrialRecord record = run(
                4,
                STEADY,
                "servers: { count: 20 }",
                "balancer: { count: 2, policy: { random-subsetting: { size: 3 } }, connections: { mode: client } }");

        assertThat(of(record, "connections.opened")).isEqualTo(6);
    }

    @Test
    void requestsLostOnConnectionsToADeadServerAreCounted() {
        TrialRecord record = trial("""
            duration: 20s
            measure: { warmup: 5s }
            nodes: { group: { protocol: raft } }
            services:
              api:
                traffic: { arrivals: { constant: 100/s } }
                work: 1ms
                caller: { timeout: 50ms }
                servers: { count: 2, faults: [{ at: 10s, crash: s1, silent: true }] }
                balancer: { %s, discovery: { ttl: 3s }, connections: { protocol: http1, size: 3 } }
            """.formatted(FIRST));

        assertThat(of(record, "errors")).isGreaterThan(0.1);
        assertThat(of(record, "discovery.lost.dead")).isCloseTo(1500 * of(record, "errors"), within(10.0));
    }

    private static TrialRecord containers(String change, String balancer) {
        return trial("""
            duration: 40s
            measure: { warmup: 10s }
            machines: { count: 3 }
            nodes:
              orchestrator: kubernetes
              containers: { web: { replicas: 3 } }
              changes: [ %s ]
            services:
              api: { %s, servers: { containers: web }, balancer: { count: 30, %s } }
            """.formatted(change, STEADY, balancer));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "connections: {}",
                "policy: pick-first, connections: {}",
                "policy: round-robin, connections: { mode: client }",
                "connections: { protocol: http1 }"
            })
    void allFirstReplicasGetRequestsAndLaterOnesNone(String balancer) {
        TrialRecord record = containers("{ at: 12s, scale: web, to: 5 }", balancer);

        assertThat(requests(record)).hasSize(5);
        assertThat(requests(record).subList(0, 3)).allMatch(count -> count > 200);
        assertThat(requests(record).subList(3, 5)).allMatch(count -> count < 100);
    }

    @Test
    void aStoppingContainerDrainsItsConnections() {
        TrialRecord record = containers("{ at: 12s, scale: web, to: 1 }", "policy: pick-first, connections: {}");

        assertThat(of(record, "connections.opened")).isPositive();
        assertThat(of(record, "connections.broken")).isZero();
        assertThat(of(record, "errors")).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            balancer: { policy: random, connections: { protocol: http1, streams: 2 } } | streams must be 1
            balancer: { policy: random, connections: { protocol: http1, mode: client } } | needs protocol: grpc
            balancer: { policy: random, connections: { maxIdle: 2 } } | needs protocol: http1
            balancer: { policy: random, connections: {} }, servers: { count: 2 }, fanOut: { count: 2 } | set fanOut.spread
            balancer: { policy: random, count: 2000, connections: { mode: client } }, servers: { count: 1000 } | at most 1000000
            """)
    void refusesWhatCannotWork(String keys, String message) {
        assertThatThrownBy(() -> run(1, STEADY, keys)).hasMessageContaining(message);
    }

    @Test
    void aRefusalNamesItsService() {
        assertThatThrownBy(() -> run(
                        1,
                        STEADY,
                        "balancer: { policy: random, count: 2000, connections: { mode: client } }",
                        "servers: { count: 1000 }"))
                .hasMessageContaining("services.api: the balancers of this service must");
    }

    @Test
    void aFrozenServerNamesTheKeepaliveThatCuresIt() {
        String balancer = "caller: { timeout: 1s }, balancer: { policy: round-robin, connections: { mode: client%s } }";
        String frozen = fault("at: 2s, pause: s1");
        TrialRecord without = run(60, STEADY, frozen, balancer.formatted(""));
        TrialRecord with = run(60, STEADY, frozen, balancer.formatted(", keepalive: { time: 10s, timeout: 1s }"));

        assertThat(without.causes())
                .anyMatch(count -> count.cause().reason().contains("without connections.keepalive"));
        assertThat(with.causes())
                .isNotEmpty()
                .allMatch(count -> count.cause().reason().contains("no ping had failed"))
                .allMatch(count -> count.cause().key().equals("balancer.health"));
        assertThat(of(with, "errors")).isLessThan(of(without, "errors") / 3);
    }
}
