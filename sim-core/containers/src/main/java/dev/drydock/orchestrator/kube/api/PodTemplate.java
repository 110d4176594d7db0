package dev.drydock.orchestrator.kube.api;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.RestartPolicy.Mode;
import dev.drydock.sim.orchestration.KubeTerms;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Template for the pods of one revision.
 *
 * @param containers at least one; their grace period is that of the pod
 * @param init containers that run one after the other, to completion, before the others
 * @param restart when the kubelet restarts a container that ended: always or on failure
 * @param requests resources reserved for a pod
 */
public record PodTemplate(
        List<ContainerSpec> containers,
        List<ContainerSpec> init,
        SortedMap<String, String> labels,
        KubeTerms terms,
        Mode restart,
        Resources requests) {

    public PodTemplate {
        containers = List.copyOf(containers);
        init = List.copyOf(init);
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
}
