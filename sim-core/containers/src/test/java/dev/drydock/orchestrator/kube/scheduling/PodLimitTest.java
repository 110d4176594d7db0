package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PodLimitTest {
    private static final MachineSpec USUAL = MachineSpec.of("usual", Resources.of(4000, 8L << 30));

    private static int nodes(int pods, MachineSpec... machines) {
        return PodLimit.leastNodes(List.of(machines), List.of(WorkloadSpec.of("a", pods, ContainerSpec.of("a"))));
    }

    @Test
    void aNodeTakes110PodsUnlessItSaysOtherwise() {
        assertThat(nodes(0, USUAL)).isEqualTo(1);
        assertThat(nodes(110, USUAL)).isEqualTo(1);
        assertThat(nodes(111, USUAL)).isEqualTo(2);
        assertThat(nodes(5000, USUAL, USUAL)).isEqualTo(46);
        MachineSpec small =
                MachineSpec.of("small", new Resources(4000, 8L << 30, 0, new TreeMap<>(Map.of("pods", 10L))));
        assertThat(nodes(130, USUAL, small)).isEqualTo(3);
        assertThat(nodes(130, small, USUAL)).isEqualTo(3);
    }
}
