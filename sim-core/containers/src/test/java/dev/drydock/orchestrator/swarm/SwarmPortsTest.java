package dev.drydock.orchestrator.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.HostPort;
import dev.drydock.sim.orchestration.PublishedPort;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class SwarmPortsTest {
    @Test
    void aSecondServiceWithTheSameIngressPortIsNotCreated() {
        List<PublishedPort> http = List.of(PublishedPort.of(HostPort.tcp(80)));
        SwarmHarness harness = SwarmHarness.of(
                        2,
                        WorkloadSpec.of("a", 2, ContainerSpec.of("a")).publishing(http),
                        WorkloadSpec.of("b", 2, ContainerSpec.of("b")).publishing(http))
                .settled();
        assertThat(harness.swarm.available("a")).isEqualTo(2);
        assertThat(harness.swarm.available("b")).isZero();
        assertThat(harness.when("b not created: port '80' is already in use by service 'a' as an ingress port"))
                .isNotNegative();
        harness.swarm.change(new Change.Scale("b", 3));
        harness.swarm.change(new Change.Rollback("b"));
        harness.simulation.runFor(5 * SwarmHarness.SECOND);
        assertThat(harness.when("b service not found")).isNotNegative();
    }
}
