package dev.drydock.live.kube;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Finds out whether the scheduler has caught up, by queueing a pod that fits nowhere behind all others. */
final class SchedulerProbe {
    /** Always exists, and has no pods of users. */
    static final String NAMESPACE = "kube-node-lease";

    private static final Map<String, String> LABELS = Map.of("drydock.dev/probe", "true");
    private static final Map<String, Object> POD = Map.of(
            "metadata", Map.of("generateName", "probe-", "labels", LABELS),
            "spec", Map.of("nodeSelector", LABELS, "containers", List.of(Map.of("name", "none", "image", "none"))));

    private SchedulerProbe() {}

    static boolean owns(JsonNode pod) {
        return pod.at("/metadata/labels").has("drydock.dev/probe");
    }

    /** Waits until the scheduler has refused such a pod, as the given view of the pods shows; false if the time ran out. */
    static boolean pass(ControlPlane plane, Supplier<Collection<JsonNode>> pods, Duration limit) {
        KubeApi.Reply reply = plane.api().send("POST", "/api/v1/namespaces/" + NAMESPACE + "/pods", POD);
        if (!reply.isOk()) {
            // An admission policy in the files forbids it.
            return true;
        }
        String uid = Pods.uid(reply.body());
        boolean passed = plane.await(
                limit,
                () -> pods.get().stream()
                        .anyMatch(pod -> Pods.uid(pod).equals(uid)
                                && !WorkloadState.unscheduled(pod).isEmpty()));
        plane.api().delete(Pods.path(reply.body()));
        return passed && plane.await(limit, () -> pods.get().stream().noneMatch(SchedulerProbe::owns));
    }
}
