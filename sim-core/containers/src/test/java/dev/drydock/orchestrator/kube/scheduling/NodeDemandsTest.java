package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.scheduling.NodeDemands.Missing;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeDemandsTest {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final List<MachineSpec> MACHINES = IntStream.rangeClosed(1, 4)
            .mapToObj(number -> MachineSpec.of("m" + number, Resources.NONE))
            .toList();

    private static KubeTerms selecting(String key, String value) {
        TreeMap<String, String> selector = new TreeMap<>();
        selector.put(key, value);
        return KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .nodeSelector(selector)
                .build();
    }

    private static KubeTerms requiring(Requirement... requirements) {
        Affinity affinity = new Affinity(
                List.of(new NodeTerm(List.of(requirements), 0)), List.of(), List.of(), List.of(), List.of(), List.of());
        return KubeTermsBuilder.builder(KubeTerms.DEFAULT).affinity(affinity).build();
    }

    private static List<String> zones(List<MachineSpec> machines) {
        return machines.stream().map(MachineSpec::zone).toList();
    }

    @Test
    void namesTheLabelThatNoMachineHas() {
        assertThat(NodeDemands.missing(selecting("disktype", "ssd"), MACHINES))
                .contains(new Missing("disktype", "ssd"));
        assertThat(NodeDemands.missing(selecting("kubernetes.io/os", "linux"), MACHINES))
                .isEmpty();
        assertThat(NodeDemands.missing(selecting("kubernetes.io/os", "windows"), MACHINES))
                .contains(new Missing("kubernetes.io/os", "windows"));
        assertThat(NodeDemands.missing(
                        requiring(
                                new Requirement("beta.kubernetes.io/arch", Operator.IN, List.of("arm64", "amd64")),
                                new Requirement("karpenter.sh/nodepool", Operator.EXISTS, List.of())),
                        MACHINES))
                .contains(new Missing("karpenter.sh/nodepool", ""));
    }

    @Test
    void machinesAreInZonesIfPodsAskForSome() {
        KubeTerms spread = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .spreads(List.of(new Spread(1, ZONE, true, List.of(), 0)))
                .build();
        assertThat(zones(NodeDemands.zoned(MACHINES, List.of(spread)))).containsExactly("a", "b", "c", "a");
        assertThat(zones(NodeDemands.zoned(MACHINES, List.of(spread, selecting(ZONE, "eu-1")))))
                .containsExactly("eu-1", "eu-1", "eu-1", "eu-1");
        assertThat(NodeDemands.zoned(MACHINES, List.of(KubeTerms.DEFAULT))).isEqualTo(MACHINES);
    }

    @Test
    void zonesThatMachinesHaveAreKept() {
        List<MachineSpec> placed =
                MACHINES.stream().map(each -> each.in("", "z1", "")).toList();
        assertThat(zones(NodeDemands.zoned(placed, List.of(selecting(ZONE, "eu-1")))))
                .containsOnly("z1");
        assertThat(NodeDemands.missing(selecting(ZONE, "eu-1"), placed)).contains(new Missing(ZONE, "eu-1"));
    }
}
