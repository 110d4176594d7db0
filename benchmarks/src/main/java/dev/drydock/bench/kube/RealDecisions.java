package dev.drydock.bench.kube;

import static dev.drydock.bench.kube.RandomCluster.map;

import dev.drydock.bench.kube.RandomCluster.Workload;
import dev.drydock.live.kube.KubeApi;
import dev.drydock.sim.random.RandomStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Lets a real scheduler place the pods of a cluster one after the other, and records its decisions in the format that
 * {@link Replay} reads. No kubelet or controller is running: the status of nodes and pods is written directly, and pods
 * name a ReplicaSet or StatefulSet as their owner.
 */
final class RealDecisions {
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";
    private static final String CLASSES = "/apis/scheduling.k8s.io/v1/priorityclasses";
    /**
     * Time until the scheduler has been notified of objects other than pods; for pods, notifications keep their order.
     */
    private static final long HEARD_MILLIS = 400;
    /** Maximum time between the deletions of pods that are preempted together. */
    private static final long SETTLED_MILLIS = 150;

    private final KubeApi api;
    private final RandomCluster cluster;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> owners = new HashMap<>();
    private long started = 1_700_000_000;

    RealDecisions(KubeApi api, RandomCluster cluster) {
        this.api = api;
        this.cluster = cluster;
    }

    /** Returns the manifests of the priority classes. */
    static List<Object> priorities() {
        List<Object> classes = new ArrayList<>();
        RandomCluster.PRIORITIES.forEach((name, value) -> classes.add(map(
                "apiVersion",
                "scheduling.k8s.io/v1",
                "kind",
                "PriorityClass",
                "metadata",
                map("name", name),
                "value",
                value,
                "preemptionPolicy",
                name.equals("polite") ? "Never" : "PreemptLowerPriority")));
        return classes;
    }

    /** Places all pods, in an order that depends on the seed, and returns the decisions. */
    List<String> decisions(long seed) throws InterruptedException {
        for (Object each : priorities()) {
            api.post(CLASSES, each);
        }
        for (Map<String, Object> node : cluster.nodes) {
            addNode(node);
        }
        List<Workload> pods = new ArrayList<>();
        for (Workload each : cluster.workloads) {
            addOwner(each);
            for (int i = 0; i < each.replicas(); i++) {
                pods.add(each);
            }
        }
        Thread.sleep(HEARD_MILLIS);
        RandomStream random = new RandomStream(seed);
        for (int i = pods.size() - 1; i > 0 && !cluster.tight; i--) {
            pods.set(i, pods.set(random.nextInt(i + 1), pods.get(i)));
        }
        Map<String, Integer> numbers = new HashMap<>();
        for (Workload each : pods) {
            place(each, numbers.merge(each.name(), 1, Integer::sum) - 1);
        }
        return lines;
    }

    private void addNode(Map<String, Object> node) {
        String path = "/api/v1/nodes/" + ((Map<?, ?>) node.get("metadata")).get("name");
        Map<String, Object> status =
                new LinkedHashMap<>(map("conditions", List.of(map("type", "Ready", "status", "True"))));
        ((Map<?, ?>) node.get("status")).forEach((key, value) -> status.put((String) key, value));
        api.post("/api/v1/nodes", node);
        api.patch(path + "/status", map("status", status));
        // The API server has tainted it as not ready.
        api.patch(path, map("spec", map("taints", ((Map<?, ?>) node.get("spec")).get("taints"))));
    }

    private void addOwner(Workload workload) {
        if (workload.allowed().isPresent()) {
            addBudget(workload.name(), workload.allowed().get());
        }
        if (workload.kind().equals("Pod")) {
            return;
        }
        boolean stateful = workload.kind().equals("StatefulSet");
        Map<String, Object> labels = labels(workload);
        Map<String, Object> spec = map(
                "replicas", 0,
                "selector", map("matchLabels", labels),
                "template", map("metadata", map("labels", labels), "spec", workload.spec()));
        Map<String, Object> owner = map(
                "apiVersion",
                "apps/v1",
                "kind",
                stateful ? "StatefulSet" : "ReplicaSet",
                "metadata",
                map("name", workload.name()),
                "spec",
                spec);
        JsonNode made = api.post(APPS + (stateful ? "statefulsets" : "replicasets"), owner);
        owners.put(workload.name(), made.at("/metadata/uid").asString());
    }

    private void addBudget(String workload, int allowed) {
        api.post(
                BUDGETS,
                map(
                        "metadata", map("name", workload),
                        "spec", map("maxUnavailable", allowed, "selector", map("matchLabels", map("app", workload)))));
        Map<String, Object> status = map(
                "disruptionsAllowed", allowed,
                "currentHealthy", 1,
                "desiredHealthy", 1,
                "expectedPods", 1,
                "observedGeneration", 1);
        api.patch(BUDGETS + "/" + workload + "/status", map("status", status));
        lines.add("budget " + workload + " " + allowed);
    }

    private static Map<String, Object> labels(Workload workload) {
        Map<String, Object> labels = new LinkedHashMap<>(workload.labels());
        if (workload.kind().equals("Deployment")) {
            labels.put("pod-template-hash", workload.name() + "-1");
        }
        return labels;
    }

    private void place(Workload workload, int number) throws InterruptedException {
        String name = workload.name() + "-" + number;
        Map<String, Object> metadata = map("name", name, "labels", labels(workload));
        if (!workload.kind().equals("Pod")) {
            Map<String, Object> owner = map(
                    "apiVersion",
                    "apps/v1",
                    "kind",
                    workload.kind().equals("StatefulSet") ? "StatefulSet" : "ReplicaSet",
                    "name",
                    workload.name(),
                    "uid",
                    owners.get(workload.name()),
                    "controller",
                    true);
            metadata.put("ownerReferences", List.of(owner));
        }
        api.post(CORE + "pods", map("metadata", metadata, "spec", workload.spec()));
        String pod = name + " " + workload.name() + " ";
        JsonNode decided = decided(name, true);
        if (node(decided).isEmpty()) {
            lines.add("pending " + pod + refusal(decided));
            String kept = decided.at("/status/nominatedNodeName").asString("");
            if (!kept.isEmpty()) {
                makeRoom(pod, kept);
                decided = decided(name, false);
            }
        }
        if (node(decided).isEmpty()) {
            lines.add("withdrawn " + name);
            api.delete(CORE + "pods/" + name);
        } else {
            lines.add("placed " + pod + node(decided));
            started += 10;
            api.patch(
                    CORE + "pods/" + name + "/status",
                    map(
                            "status",
                            map(
                                    "phase",
                                    "Running",
                                    "startTime",
                                    Instant.ofEpochSecond(started).toString())));
        }
    }

    private void makeRoom(String pod, String kept) throws InterruptedException {
        List<String> victims = List.of();
        for (long left = 20 * SETTLED_MILLIS; left > 0; left -= SETTLED_MILLIS) {
            Thread.sleep(SETTLED_MILLIS);
            List<String> now = new ArrayList<>();
            for (JsonNode each : api.get(CORE + "pods").path("items")) {
                if (each.path("metadata").has("deletionTimestamp")) {
                    now.add(each.at("/metadata/name").asString());
                }
            }
            if (!now.isEmpty() && now.equals(victims)) {
                break;
            }
            victims = now;
        }
        lines.add("preempts " + pod + kept + " " + String.join(" ", victims));
        for (String victim : victims) {
            api.delete(CORE + "pods/" + victim);
            lines.add("deleted " + victim);
        }
    }

    /** Waits until a pod has a node or, if {@code orRefused}, was found unschedulable, and returns it. */
    private JsonNode decided(String name, boolean orRefused) throws InterruptedException {
        JsonNode pod = api.get(CORE + "pods/" + name);
        for (int i = 0;
                i < 2000 && node(pod).isEmpty() && !(orRefused && !refusal(pod).isEmpty());
                i++) {
            Thread.sleep(5);
            pod = api.get(CORE + "pods/" + name);
        }
        return pod;
    }

    private static String node(JsonNode pod) {
        return pod.at("/spec/nodeName").asString("");
    }

    private static String refusal(JsonNode pod) {
        for (JsonNode condition : pod.at("/status/conditions")) {
            if (condition.path("reason").asString("").equals("Unschedulable")) {
                return condition.path("message").asString("");
            }
        }
        return "";
    }
}
