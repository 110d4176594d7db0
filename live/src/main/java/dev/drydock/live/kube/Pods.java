package dev.drydock.live.kube;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads the state of pods as the API server gives them. */
public final class Pods {
    private Pods() {}

    /** Returns the UID of any object. */
    public static String uid(JsonNode object) {
        return object.at("/metadata/uid").asString("");
    }

    /** Returns the name of its node; empty until it is bound. */
    public static String node(JsonNode pod) {
        return pod.at("/spec/nodeName").asString("");
    }

    public static boolean isReady(JsonNode pod) {
        return holds(pod, "Ready");
    }

    /** True if it was deleted, and its node has yet to confirm that it stopped. */
    public static boolean isEnding(JsonNode pod) {
        return pod.path("metadata").hasNonNull("deletionTimestamp");
    }

    /** True if a pod or a Job has succeeded or failed for good. */
    public static boolean hasFinished(JsonNode object) {
        String phase = object.at("/status/phase").asString("");
        return phase.equals("Succeeded")
                || phase.equals("Failed")
                || holds(object, "Complete")
                || holds(object, "Failed");
    }

    public static String path(JsonNode pod) {
        return "/api/v1/namespaces/" + pod.at("/metadata/namespace").asString("") + "/pods/"
                + pod.at("/metadata/name").asString("");
    }

    /** Returns a condition in the status of any object, or a missing node. */
    public static JsonNode condition(JsonNode object, String type) {
        for (JsonNode each : object.at("/status/conditions")) {
            if (each.path("type").asString("").equals(type)) {
                return each;
            }
        }
        return MissingNode.getInstance();
    }

    private static boolean holds(JsonNode object, String type) {
        return condition(object, type).path("status").asString("").equals("True");
    }
}
