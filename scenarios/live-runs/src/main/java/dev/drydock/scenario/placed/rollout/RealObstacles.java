package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.kube.KubeApi;
import dev.drydock.live.kube.Pods;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.live.kube.WorkloadState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds what holds a change up on a real cluster. Conditions can be stale, so it asks the API server with dry runs. */
record RealObstacles(KubeApi api, SimulatedPods simulated) {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    /** Returns why one of these pods is not going to be ready. */
    Optional<String> ofPods(Stream<JsonNode> pods) {
        return pods.flatMap(pod -> simulated.obstacle(pod).or(() -> pending(pod)).stream())
                .findFirst();
    }

    private static Optional<String> pending(JsonNode pod) {
        return Optional.of(WorkloadState.unscheduled(pod))
                .filter(why -> !why.isEmpty() && Pods.node(pod).isEmpty())
                .map(why -> "pod " + WorkloadId.own(pod).name() + " is pending: " + why);
    }

    /** Returns why admission refuses a pod that a controller lacks. */
    Optional<String> ofCreation(Controller controller) {
        if (!controller.mayLackPods()) {
            return Optional.empty();
        }
        KubeApi.Reply reply = api.send(
                "POST", "/api/v1/namespaces/" + controller.id().namespace() + "/pods?dryRun=All", controller.nextPod());
        return reply.status() == FORBIDDEN
                ? controller.failure().or(() -> Optional.of(reply.message()))
                : Optional.empty();
    }

    /** Returns why the first of these pods cannot be evicted, if none of them can. */
    Optional<String> ofEviction(List<JsonNode> pods) {
        List<String> reasons = new ArrayList<>();
        for (JsonNode pod : pods) {
            String name = WorkloadId.own(pod).name();
            KubeApi.Reply reply = api.send(
                    "POST",
                    Pods.path(pod) + "/eviction?dryRun=All",
                    Map.of("apiVersion", "policy/v1", "kind", "Eviction", "metadata", Map.of("name", name)));
            if (reply.isOk() || reply.status() == NOT_FOUND) {
                return Optional.empty();
            }
            reasons.add("pod " + name + " cannot be evicted: "
                    + reply.body().at("/details/causes/0/message").asString(reply.message()));
        }
        return reasons.stream().findFirst();
    }
}
