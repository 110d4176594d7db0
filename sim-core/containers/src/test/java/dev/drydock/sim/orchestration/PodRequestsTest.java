package dev.drydock.sim.orchestration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each expected sum is the least free CPU with which Kubernetes 1.34.3 binds such a pod. */
class PodRequestsTest {
    private static ContainerSpec asking(String name, long cpuMillis) {
        return ContainerSpec.of(name).requesting(Resources.of(cpuMillis, 0));
    }

    /** A pod with a main container, a number of init containers, and a sidecar that starts after some of these. */
    private static long cpu(long main, long sidecar, int after, long... init) {
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .containers(new TreeMap<>(Map.of("proxy", PodContainer.USUAL.after(after))))
                .build();
        List<ContainerSpec> first = Arrays.stream(init)
                .mapToObj(each -> asking("init-" + each, each))
                .toList();
        return PodRequests.of(List.of(asking("web", main), asking("proxy", sidecar)), first, terms, Resources.NONE)
                .cpuMillis();
    }

    @Test
    void aSidecarRunsBesideTheInitContainersAfterIt() {
        assertThat(cpu(1000, 500, 0, 1500)).isEqualTo(2000);
        assertThat(cpu(1000, 500, 1, 1500)).isEqualTo(1500);
        assertThat(cpu(1000, 500, 1, 1700, 1300)).isEqualTo(1800);
    }
}
