package dev.drydock.live.kube;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Names an object that a user applies to run pods.
 *
 * @param kind such as {@code Deployment}, or {@code Pod} for a pod without a controller
 */
public record WorkloadId(String kind, String namespace, String name) {
    private static final Set<String> CONTROLLERS =
            Set.of("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job", "CronJob");

    /** Returns the name of an object itself. */
    public static WorkloadId own(JsonNode object) {
        String namespace = object.at("/metadata/namespace").asString("");
        // The items of a list have no kind.
        return new WorkloadId(
                object.path("kind").asString("Pod"),
                namespace.isEmpty() ? "default" : namespace,
                object.at("/metadata/name").asString(""));
    }

    /** Returns the workload that an object belongs to: for the pod of a Deployment, the Deployment. */
    public static WorkloadId of(JsonNode object) {
        WorkloadId own = own(object);
        String hash = "-" + object.at("/metadata/labels/pod-template-hash").asString("");
        for (JsonNode owner : object.at("/metadata/ownerReferences")) {
            String kind = owner.path("kind").asString("");
            String name = owner.path("name").asString("");
            if (owner.path("controller").asBoolean(false) && CONTROLLERS.contains(kind)) {
                return kind.equals("ReplicaSet") && name.endsWith(hash)
                        ? new WorkloadId("Deployment", own.namespace, name.substring(0, name.length() - hash.length()))
                        : new WorkloadId(kind, own.namespace, name);
            }
        }
        return own;
    }

    public boolean is(String other) {
        return kind.equals(other);
    }
}
