package dev.drydock.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariantNamesTest {

    @Test
    void variantsThatHaveNotRunHaveTheNamesOfReports() {
        String policy = "services.api.balancer.policy";

        assertThat(VariantNames.labels(
                        List.of(Map.of(policy, "{power-of-d: {d: 3}}"), Map.of(policy, "random")), false))
                .containsExactly("power-of-d {d: 3}", "random");
        assertThat(VariantNames.labels(List.of(Map.of("nodes.raft.preVote", "true")), false))
                .containsExactly("preVote = true");
    }
}
