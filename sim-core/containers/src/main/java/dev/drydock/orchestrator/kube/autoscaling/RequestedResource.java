package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms.Target;
import dev.drydock.sim.orchestration.PodResources;

/**
 * A pod's request of the resource that an autoscaler observes: its own, or the sum over the relevant containers, without init
 * containers that end before the others start. If one of them has no request, the autoscaler computes nothing
 * (kubernetes/kubernetes, pkg/controller/podautoscaler/replica_calculator.go, calculatePodRequests).
 *
 * @param resource empty for metrics that are not compared with requests
 * @param missingIn the first container without a request; empty if all have one
 */
record RequestedResource(String resource, long amount, String missingIn) {
    private static final RequestedResource NONE = new RequestedResource("", 0, "");

    static RequestedResource of(PodTemplate template, Target target) {
        return switch (target.metric()) {
            case CPU_UTILISATION -> sum("cpu", template, target.container());
            case MEMORY_UTILISATION -> sum("memory", template, target.container());
            case CPU_MILLIS, REQUESTS -> NONE;
        };
    }

    private static RequestedResource sum(String resource, PodTemplate template, String only) {
        Resources shared =
                PodResources.of(template.containers(), template.terms()).requests();
        long ofPod = resource.equals("cpu") ? shared.cpuMillis() : shared.memoryBytes();
        if (only.isEmpty() && ofPod > 0) {
            return new RequestedResource(resource, ofPod, "");
        }
        long sum = 0;
        for (ContainerSpec container : template.containers()) {
            if (only.isEmpty() || only.equals(container.name())) {
                long request = resource.equals("cpu")
                        ? container.requests().cpuMillis()
                        : container.requests().memoryBytes();
                if (request <= 0) {
                    return new RequestedResource(resource, 0, container.name());
                }
                sum += request;
            }
        }
        return new RequestedResource(resource, sum, "");
    }
}
