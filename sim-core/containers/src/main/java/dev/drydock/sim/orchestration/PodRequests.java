package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import java.util.List;

/**
 * Sums the requests of a pod's containers (kubernetes/kubernetes,
 * staging/src/k8s.io/component-helpers/resource/helpers.go, AggregateContainerRequests): those of all containers that
 * run together, or those of an init container and the sidecars that started before it if that is more.
 */
public final class PodRequests {
    private PodRequests() {}

    /**
     * Returns the resources reserved for a pod. Its own requests replace the sum.
     *
     * @param containers that run together, sidecars included
     * @param init that end before the others start, in their order
     * @param terms determine which containers are sidecars
     * @param usual counted for a container without a request for CPU or memory
     */
    public static Resources of(
            List<ContainerSpec> containers, List<ContainerSpec> init, KubeTerms terms, Resources usual) {
        return PodResources.orElse(PodResources.of(containers, terms).requests(), sum(containers, init, terms, usual));
    }

    static Resources sum(List<ContainerSpec> containers, List<ContainerSpec> init, KubeTerms terms, Resources usual) {
        Resources most = Resources.NONE;
        for (ContainerSpec container : containers) {
            most = most.plus(requested(container, usual));
        }
        for (int i = 0; i < init.size(); i++) {
            Resources during = requested(init.get(i), usual);
            for (ContainerSpec container : containers) {
                PodContainer known = terms.container(container.name());
                if (known.isSidecar() && known.sidecarAfter() <= i) {
                    during = during.plus(requested(container, usual));
                }
            }
            most = most.max(during);
        }
        return most;
    }

    private static Resources requested(ContainerSpec container, Resources usual) {
        Resources own = container.requests();
        return new Resources(
                own.cpuMillis() == 0 ? usual.cpuMillis() : own.cpuMillis(),
                own.memoryBytes() == 0 ? usual.memoryBytes() : own.memoryBytes(),
                own.diskBytes(),
                own.others());
    }
}
