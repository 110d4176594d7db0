package dev.drydock.orchestrator.kube.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.KubeTerms;
import org.junit.jupiter.api.Test;

class LabelsTest {
    private static final MachineSpec MACHINE =
            MachineSpec.of("m1", Resources.NONE).in("eu", "eu-1", "r7");

    @Test
    void aMachineHasLabelsForItsPlace() {
        assertThat(Labels.of(MACHINE))
                .containsEntry("kubernetes.io/hostname", "m1")
                .containsEntry("topology.kubernetes.io/region", "eu")
                .containsEntry("topology.kubernetes.io/zone", "eu-1")
                .containsEntry("failure-domain.beta.kubernetes.io/zone", "eu-1")
                .containsEntry("topology.kubernetes.io/rack", "r7")
                .containsEntry("rack", "r7");
        assertThat(Labels.of(MachineSpec.of("m2", Resources.NONE)))
                .doesNotContainKeys("topology.kubernetes.io/zone", "topology.kubernetes.io/rack", "rack");
    }

    @Test
    void aMachineHasTheLabelsOfEveryKubelet() {
        assertThat(Labels.of(MachineSpec.of("m2", Resources.NONE)))
                .containsEntry("kubernetes.io/hostname", "m2")
                .containsEntry("kubernetes.io/os", "linux")
                .containsEntry("kubernetes.io/arch", "amd64")
                .containsEntry("beta.kubernetes.io/os", "linux")
                .containsEntry("beta.kubernetes.io/arch", "amd64");
    }

    @Test
    void itsOwnLabelsCountBeforeThose() {
        MachineSpec windows = MachineSpec.of("w1", Resources.NONE)
                .labelled("kubernetes.io/os", "windows")
                .labelled("rack", "r9");
        assertThat(Labels.of(windows))
                .containsEntry("kubernetes.io/os", "windows")
                .containsEntry("beta.kubernetes.io/os", "windows")
                .containsEntry("rack", "r9");
    }

    @Test
    void nodesAreSelectedByLabelAndByName() {
        assertThat(Labels.select(SchedulerHarness.on(KubeTerms.DEFAULT, "rack=r7"), Labels.of(MACHINE)))
                .isTrue();
        assertThat(Labels.select(SchedulerHarness.on(KubeTerms.DEFAULT, "metadata.name=m2"), Labels.of(MACHINE)))
                .isFalse();
    }
}
