package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.kube.Pods;
import dev.drydock.live.kube.WorkloadId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A Deployment, StatefulSet or DaemonSet as the API server gives it. */
record Controller(String kind, JsonNode json) {
    static final List<String> KINDS = List.of("Deployment", "StatefulSet", "DaemonSet");

    static String collection(String kind) {
        return "/apis/apps/v1/" + plural(kind);
    }

    static String path(WorkloadId id) {
        return "/apis/apps/v1/namespaces/" + id.namespace() + "/" + plural(id.kind()) + "/" + id.name();
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    WorkloadId id() {
        WorkloadId own = WorkloadId.own(json);
        return new WorkloadId(kind, own.namespace(), own.name());
    }

    /** Returns the revision of etcd in which it was written. */
    long version() {
        return Long.parseLong(json.at("/metadata/resourceVersion").asString("0"));
    }

    private long generation() {
        return json.at("/metadata/generation").asLong(0);
    }

    private int status(String key, String ofDaemonSet) {
        return json.path("status")
                .path(kind.equals("DaemonSet") ? ofDaemonSet : key)
                .asInt(0);
    }

    int wanted() {
        return json.at(kind.equals("DaemonSet") ? "/status/desiredNumberScheduled" : "/spec/replicas")
                .asInt(0);
    }

    int ready() {
        return status("readyReplicas", "numberReady");
    }

    int updated() {
        return status("updatedReplicas", "updatedNumberScheduled");
    }

    private int available() {
        return status("availableReplicas", "numberAvailable");
    }

    private int existing() {
        return status("replicas", "currentNumberScheduled");
    }

    private boolean isObserved() {
        return json.at("/status/observedGeneration").asLong(0) >= generation();
    }

    /** True if it has all its pods, and those from the partition on are new and available. */
    boolean isComplete() {
        int kept = json.at("/spec/updateStrategy/rollingUpdate/partition").asInt(0);
        return updated() >= wanted() - kept && isWhole();
    }

    /** True if it has all its pods, and is set to keep them although they are old. */
    boolean isHeld() {
        return hold().isPresent() && isWhole();
    }

    private boolean isWhole() {
        return isObserved() && existing() == wanted() && available() >= wanted();
    }

    /** True if its controller has seen this number of ready pods, and waits for none of them to become available. */
    boolean hasCaughtUp(int readyPods) {
        return isObserved() && ready() == readyPods && available() == readyPods;
    }

    boolean isBeyondDeadline() {
        return isObserved()
                && Pods.condition(json, "Progressing")
                        .path("reason")
                        .asString("")
                        .equals("ProgressDeadlineExceeded");
    }

    /** Returns the setting that keeps it from replacing pods, if any. */
    Optional<String> hold() {
        if (json.at("/spec/paused").asBoolean(false)) {
            return Optional.of(id().name() + " is paused");
        }
        return json.at("/spec/updateStrategy/type").asString("").equals("OnDelete") && updated() < existing()
                ? Optional.of("pods are only replaced after they are deleted (updateStrategy OnDelete)")
                : Optional.empty();
    }

    /** Returns why the last attempt to create a pod failed; only a Deployment says so. */
    Optional<String> failure() {
        return Optional.of(
                        Pods.condition(json, "ReplicaFailure").path("message").asString(""))
                .filter(each -> !each.isEmpty());
    }

    /** True if its controller may be failing to create a pod. */
    boolean mayLackPods() {
        return kind.equals("Deployment") ? failure().isPresent() : !isComplete();
    }

    /** Returns a pod that admission treats like its next one. */
    JsonNode nextPod() {
        ObjectNode pod = (ObjectNode) json.at("/spec/template").deepCopy();
        pod.withObject("/metadata").put("generateName", id().name() + "-");
        for (JsonNode claim : json.at("/spec/volumeClaimTemplates")) {
            pod.withArray("/spec/volumes")
                    .addObject()
                    .put("name", claim.at("/metadata/name").asString(""))
                    .putObject("emptyDir");
        }
        return pod;
    }
}
