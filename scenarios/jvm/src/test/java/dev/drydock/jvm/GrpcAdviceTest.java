package dev.drydock.jvm;

import static dev.drydock.jvm.GrpcRuns.grpc;
import static dev.drydock.jvm.GrpcRuns.small;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What warnings and causes say about the policies of gRPC. */
class GrpcAdviceTest {
    private static String warnings(String policy, String... settings) {
        return small(policy, settings).loaded().remarks().toString();
    }

    private static String causeOfErrors(String options) {
        return small(grpc(options), "services.api.servers.faults=[{ at: 0s, errors: s1, share: 95% }]")
                .run()
                .variants()
                .getFirst()
                .trials()
                .getFirst()
                .causes()
                .getFirst()
                .cause()
                .reason();
    }

    @Test
    void missingHealthChecksAreNotBlamedIfThePolicyEjects() {
        assertThat(causeOfErrors(
                        "name: outlier_detection_experimental, config: { interval: 1s, failurePercentageEjection:"
                                + " { minimumHosts: 2, requestVolume: 3 }, childPolicy: [{ round_robin: {} }] }"))
                .endsWith("which the policy kept choosing (balancer.policy)");
        assertThat(causeOfErrors("name: round_robin")).endsWith("(balancer.health: not set)");
    }

    @Test
    void aBlackoutThatCoversTheTrialGetsAWarning() {
        String warning = "acts as plain round robin";
        String child = "name: outlier_detection_experimental, config: { childPolicy: [{ weighted_round_robin: %s }] }";

        for (String policy : List.of(
                "weighted-round-robin-by-load",
                grpc("name: weighted_round_robin"),
                grpc(child.formatted("{ blackoutPeriod: 8.5s }")))) {
            assertThat(warnings(policy)).contains(warning);
            assertThat(warnings(policy, "duration=30s")).doesNotContain(warning);
        }
        assertThat(warnings(grpc(child.formatted("{ blackoutPeriod: 0.5s }")))).doesNotContain(warning);
        assertThat(warnings("[round-robin, weighted-round-robin-by-load]")).contains(warning);
    }
}
