package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A subset is taken from the listed servers, whatever their health: grpc-go 1.81.1, randomsubsetting.go
 * (UpdateClientConnState), and Finagle 24.5.0, WeightedAperture.scala.
 */
class SubsetsTest {
    private static final String EJECTS = "health: { outliers: { consecutiveErrors: 1, maxEjectionShare: 100% } }";
    private static final String CONNECTS = "connections: { mode: client }";

    private static TrialRecord run(String servers, String balancer) {
        return trial("""
            duration: 5s
            measure: { warmup: 1s }
            services:
              api: { traffic: { arrivals: { constant: 200/s } }, work: 1ms, servers: { %s }, balancer: { %s } }
            """.formatted(servers, balancer));
    }

    /** Returns the numbers of the servers that got requests, from 1. */
    private static List<Integer> used(TrialRecord record) {
        return IntStream.range(0, record.loads().size())
                .filter(server -> record.loads().get(server).requests() > 0)
                .mapToObj(server -> server + 1)
                .toList();
    }

    private static String crashes(List<Integer> servers) {
        return servers.stream()
                .map("{ at: 500ms, crash: s%d }"::formatted)
                .collect(Collectors.joining(", ", ", faults: [", "]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            random-subsetting        | count: 12
            deterministic-subsetting | count: 12
            random-subsetting        | groups: [{ count: 12 }, { count: 2, priority: 1 }]
            """)
    void nobodyReplacesAnEjectedMember(String policy, String servers) {
        String balancer = "policy: { %s: { size: 3 } }, %s".formatted(policy, EJECTS);
        List<Integer> subset = used(run(servers, balancer));
        assertThat(subset).hasSize(3);

        assertThat(used(run(servers + crashes(subset.subList(0, 1)), balancer))).isEqualTo(subset.subList(1, 3));
    }

    @ParameterizedTest
    @CsvSource({"random-subsetting, true", "random-subsetting, false", "deterministic-subsetting, true"})
    void aBalancerWhoseSubsetIsOutFailsItsRequests(String policy, boolean connects) {
        String balancer = "policy: { %s: { size: 2 } }, %s".formatted(policy, connects ? CONNECTS : EJECTS);

        TrialRecord record = run("count: 8" + crashes(used(run("count: 8", balancer))), balancer);

        assertThat(record.measures().get("errors")).isEqualTo(1);
        assertThat(record.causes()).anyMatch(each -> each.cause().reason().contains("subset was out of use"));
    }

    /** Each of four balancers has two servers of its own, and one of them loses both. */
    @Test
    void anArcDoesNotMoveAwayFromEjectedServers() {
        String balancer = "count: 4, policy: { deterministic-aperture: { size: 2 } }, " + EJECTS;
        long failing = IntStream.rangeClosed(2, 8)
                .mapToObj(other -> run("count: 8" + crashes(List.of(1, other)), balancer))
                .filter(record -> record.measures().get("errors") > 0.2)
                .count();

        assertThat(failing).isEqualTo(1);
    }

    @Test
    void behindATcpProxyEachClientHasItsOwnArc() {
        String balancer = "count: 4, policy: { deterministic-aperture: { size: 2 } }, "
                + "connections: { protocol: http1, maxRequests: 1 }";

        assertThat(used(run("count: 8", balancer))).hasSize(8);
    }
}
