package dev.drydock.live.kube;

import dev.drydock.protocol.InputException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stands in for the kubelets of a cluster, and runs no container. A pod is ready as soon as it is bound, and gone as
 * soon as it is deleted; the pod of a Job succeeds at once. Pods get no address, so nothing can call them.
 */
public final class FakeNodes implements AutoCloseable {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final int RENEW_SECONDS = 10;

    private final KubeApi api;
    private final Set<String> exclusive;
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final Map<String, JsonNode> pods = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> started = new ConcurrentHashMap<>();
    private final List<BiConsumer<Watch.Change, JsonNode>> listeners = new CopyOnWriteArrayList<>();

    /** One thread, so that reports keep their order. */
    private final ScheduledThreadPoolExecutor requests = thread("fake nodes");

    /** Another, so that no lease expires behind many reports. */
    private final ScheduledThreadPoolExecutor leases = thread("leases");

    private final Watch watch;
    private volatile boolean handedOver;
    private volatile long changedNanos = System.nanoTime();
    private volatile RuntimeException failure;

    /** @param exclusive claims, as {@code namespace/name}, whose volumes attach to one node at a time */
    FakeNodes(KubeApi api, Set<String> exclusive) {
        this.api = api;
        this.exclusive = exclusive;
        this.watch = api.watch("/api/v1/pods", this::changed);
        var unused = leases.scheduleWithFixedDelay(
                guarded(() -> names.forEach(name -> api.patch(LEASES + "/" + name, lease(name)))),
                RENEW_SECONDS,
                RENEW_SECONDS,
                TimeUnit.SECONDS);
    }

    private static ScheduledThreadPoolExecutor thread(String name) {
        return new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Registers a Node, which is ready unless its conditions say otherwise. */
    void add(JsonNode given) {
        ObjectNode node = (ObjectNode) given.deepCopy();
        String name = node.at("/metadata/name").asString("");
        if (Pods.condition(node, "Ready").isMissingNode()) {
            node.withArray("/status/conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", "True");
        }
        KubeApi.Reply reply = api.send("POST", "/api/v1/nodes", node);
        if (!reply.isOk()) {
            throw new InputException("--live needs machines that are valid Nodes, but Kubernetes refuses '" + name
                    + "': " + reply.message());
        }
        // Admission has added the taint not-ready.
        api.patch("/api/v1/nodes/" + name, Map.of("spec", Map.of("taints", node.withArray("/spec/taints"))));
        api.post(LEASES, lease(name));
        names.add(name);
    }

    private static Map<String, Object> lease(String node) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", ".000000Z");
        return Map.of(
                "metadata",
                Map.of("name", node),
                "spec",
                Map.of("holderIdentity", node, "leaseDurationSeconds", 4 * RENEW_SECONDS, "renewTime", now));
    }

    /** Returns all pods as they were last seen. */
    public List<JsonNode> pods() {
        check();
        return List.copyOf(pods.values());
    }

    /** Adds a listener, which is called for each later change of a pod, always on the same thread. */
    public void onPod(BiConsumer<Watch.Change, JsonNode> listener) {
        listeners.add(listener);
    }

    /** Leaves it to the caller to {@link #report} and {@link #remove} pods from now on, except those of Jobs. */
    public void handOver() {
        handedOver = true;
    }

    /** Reports the state of a pod, without waiting. */
    public void report(JsonNode pod, boolean running, boolean ready) {
        report(pod, running ? "Running" : "Pending", ready, Instant.now());
    }

    private void report(JsonNode pod, String phase, boolean ready, Instant since) {
        String time = since.truncatedTo(ChronoUnit.SECONDS).toString();
        List<Map<String, String>> conditions = Stream.of("ContainersReady", "Ready")
                .map(type -> Map.of("type", type, "status", ready ? "True" : "False", "lastTransitionTime", time))
                .toList();
        requests.execute(guarded(() -> {
            // A StatefulSet gives the name of a pod to its successor.
            if (pods.containsKey(Pods.uid(pod))) {
                api.strategicPatch(
                        Pods.path(pod) + "/status", Map.of("status", Map.of("phase", phase, "conditions", conditions)));
            }
        }));
    }

    /** Confirms that a deleted pod has stopped, without waiting. */
    public void remove(JsonNode pod) {
        requests.execute(guarded(() -> api.delete(
                Pods.path(pod), Map.of("gracePeriodSeconds", 0, "preconditions", Map.of("uid", Pods.uid(pod))))));
    }

    private void changed(Watch.Change change, JsonNode pod) {
        check();
        if (change == Watch.Change.DELETED) {
            pods.remove(Pods.uid(pod));
        } else {
            pods.put(Pods.uid(pod), pod);
            act(pod);
        }
        boolean over = change == Watch.Change.DELETED || Pods.hasFinished(pod);
        if (over && started.remove(Pods.uid(pod)) != null && !claims(pod).isEmpty()) {
            pods.values().forEach(this::act);
        }
        if (!SchedulerProbe.owns(pod)) {
            changedNanos = System.nanoTime();
            listeners.forEach(each -> each.accept(change, pod));
        }
    }

    private void act(JsonNode pod) {
        boolean ends = WorkloadId.of(pod).is("Job");
        if (Pods.node(pod).isEmpty() || (handedOver && !ends)) {
            return;
        }
        if (Pods.isEnding(pod)) {
            remove(pod);
        } else if (!Pods.hasFinished(pod)
                && obstacle(pod).isEmpty()
                && started.putIfAbsent(Pods.uid(pod), pod) == null) {
            // Backdated, so that controllers do not wait for minReadySeconds.
            report(pod, ends ? "Succeeded" : "Running", !ends, Instant.now().minus(Duration.ofDays(1)));
        }
    }

    /** Says why a bound pod cannot start; empty if it can. */
    String obstacle(JsonNode pod) {
        if (!names.contains(Pods.node(pod))) {
            return "there is no node '" + Pods.node(pod) + "'";
        }
        return claims(pod).stream()
                .filter(claim -> started.values().stream()
                        .anyMatch(other -> !Pods.node(other).equals(Pods.node(pod))
                                && claims(other).contains(claim)))
                .map(claim -> "the volume of the claim '" + claim + "' is attached to another node")
                .findFirst()
                .orElse("");
    }

    private List<String> claims(JsonNode pod) {
        return pod.at("/spec/volumes").findValuesAsString("claimName").stream()
                .map(name -> pod.at("/metadata/namespace").asString("") + "/" + name)
                .filter(exclusive::contains)
                .toList();
    }

    /** Returns the time since a pod last changed. */
    Duration unchangedFor() {
        return Duration.ofNanos(System.nanoTime() - changedNanos);
    }

    private Runnable guarded(Runnable request) {
        return () -> {
            try {
                request.run();
            } catch (RuntimeException e) {
                failure = e;
            }
        };
    }

    private void check() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() {
        watch.close();
        requests.shutdownNow();
        leases.shutdownNow();
        requests.close();
        leases.close();
    }
}
