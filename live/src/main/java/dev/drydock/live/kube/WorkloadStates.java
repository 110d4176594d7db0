package dev.drydock.live.kube;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks a control plane how many pods each applied workload wants, and why some are missing. */
final class WorkloadStates {
    private static final Map<String, String> GROUPS = Map.of(
            "Deployment", "/apis/apps/v1",
            "ReplicaSet", "/apis/apps/v1",
            "StatefulSet", "/apis/apps/v1",
            "DaemonSet", "/apis/apps/v1",
            "Job", "/apis/batch/v1",
            "ReplicationController", "/api/v1");

    /** A controller that has failed in the same way for this long did not just come before an object that it needs. */
    private static final Duration LASTING = Duration.ofSeconds(10);

    private final KubeApi api;
    private final FakeNodes nodes;
    private final Set<WorkloadId> applied = new CopyOnWriteArraySet<>();

    WorkloadStates(KubeApi api, FakeNodes nodes) {
        this.api = api;
        this.nodes = nodes;
    }

    /** Follows an object from now on, if it runs pods. */
    void follow(KubeObject object) {
        String group = object.kind().equals("Pod") ? "/api/v1" : GROUPS.getOrDefault(object.kind(), "");
        if (group.endsWith("/" + object.apiVersion())) {
            applied.add(WorkloadId.own(object.json()));
        }
    }

    /** Returns the states in the order in which the workloads were applied. */
    List<WorkloadState> read() {
        Map<WorkloadId, JsonNode> controllers = new HashMap<>();
        applied.stream()
                .map(WorkloadId::kind)
                .distinct()
                .filter(GROUPS::containsKey)
                .forEach(kind -> {
                    for (JsonNode each : api.list(GROUPS.get(kind) + "/" + kind.toLowerCase(Locale.ROOT) + "s")) {
                        controllers.put(WorkloadId.own(((ObjectNode) each).put("kind", kind)), each);
                    }
                });
        Map<WorkloadId, JsonNode> autoscalers = new HashMap<>();
        for (JsonNode each : api.list("/apis/autoscaling/v2/horizontalpodautoscalers")) {
            JsonNode target = each.at("/spec/scaleTargetRef");
            if (!Pods.condition(each, "AbleToScale").path("reason").asString("").equals("FailedGetScale")) {
                autoscalers.put(
                        new WorkloadId(
                                target.path("kind").asString(""),
                                each.at("/metadata/namespace").asString(""),
                                target.path("name").asString("")),
                        each.path("spec"));
            }
        }
        Map<WorkloadId, List<JsonNode>> pods = nodes.pods().stream().collect(Collectors.groupingBy(WorkloadId::of));
        List<WorkloadState> states = new ArrayList<>();
        for (WorkloadId id : applied) {
            List<JsonNode> own = pods.getOrDefault(id, List.of());
            JsonNode controller = controllers.get(id);
            if (id.is("Pod")) {
                states.add(WorkloadState.of(
                        id,
                        1,
                        false,
                        own,
                        nodes::obstacle,
                        () -> "the pod was preempted, evicted or adopted by a controller"));
            } else if (controller != null) {
                states.add(state(id, controller, wanted(controller, autoscalers.get(id)), own));
            }
        }
        return states;
    }

    private WorkloadState state(WorkloadId id, JsonNode controller, int wanted, List<JsonNode> pods) {
        if (id.is("DaemonSet")
                && controller.at("/status/observedGeneration").asLong(0) == 0
                && pods.isEmpty()
                && wanted == 0) {
            return new WorkloadState(id, 0, List.of(), 0, "", false);
        }
        boolean inOrder =
                controller.at("/spec/podManagementPolicy").asString("").equals("OrderedReady");
        return WorkloadState.of(id, wanted, inOrder, pods, nodes::obstacle, () -> refusal(id, controller));
    }

    /** @param autoscaler the spec of its autoscaler, which enforces its bounds even without metrics; may be null */
    static int wanted(JsonNode controller, JsonNode autoscaler) {
        JsonNode spec = controller.path("spec");
        int replicas = spec.path("replicas").asInt(0);
        return switch (controller.path("kind").asString("")) {
            case "DaemonSet" -> controller.at("/status/desiredNumberScheduled").asInt(0);
            case "Job" ->
                Pods.hasFinished(controller) || spec.path("suspend").asBoolean(false)
                        ? 0
                        : Math.min(
                                spec.path("parallelism").asInt(0),
                                spec.path("completions").asInt(Integer.MAX_VALUE));
            default ->
                autoscaler == null || replicas == 0
                        ? replicas
                        : Math.clamp(
                                replicas,
                                autoscaler.path("minReplicas").asInt(1),
                                autoscaler.path("maxReplicas").asInt(0));
        };
    }

    /**
     * Says why a controller cannot create another pod. A dry run decides first, because the controller's own report
     * stays when its cause is gone, such as an account that came later in the files.
     */
    private String refusal(WorkloadId id, JsonNode controller) {
        if (controller.at("/spec/paused").asBoolean(false)) {
            return "the Deployment is paused";
        }
        ObjectNode pod = (ObjectNode) controller.at("/spec/template").deepCopy();
        pod.withObjectProperty("metadata").put("generateName", id.name() + "-").remove(List.of("name", "namespace"));
        for (JsonNode claim : controller.at("/spec/volumeClaimTemplates")) {
            String name = claim.at("/metadata/name").asString("");
            if (!pod.at("/spec/volumes").findValuesAsString("name").contains(name)) {
                pod.withArray("/spec/volumes")
                        .addObject()
                        .put("name", name)
                        .putObject("persistentVolumeClaim")
                        .put("claimName", name);
            }
        }
        String namespace = "/api/v1/namespaces/" + id.namespace();
        KubeApi.Reply reply = api.send("POST", namespace + "/pods?dryRun=All", pod);
        if (reply.status() == 403 || reply.status() == 422) {
            return reply.message().replaceFirst("^(pods|Pod) \"[^\"]*\" is (forbidden|invalid): ", "");
        }
        for (JsonNode event : api.list(
                namespace + "/events?fieldSelector=reason=FailedCreate,involvedObject.uid=" + Pods.uid(controller))) {
            Instant first = Instant.parse(event.path("firstTimestamp").asString(""));
            if (first.plus(LASTING).isBefore(Instant.now())
                    && nodes.unchangedFor().compareTo(LASTING) > 0) {
                return event.path("message").asString("");
            }
        }
        return "";
    }
}
