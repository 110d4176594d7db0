package dev.drydock.scenario.placed.rollout;

import dev.drydock.live.kube.Pods;
import dev.drydock.live.kube.WorkloadId;
import dev.drydock.orchestrator.kube.DrivenKubelets;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Runs the pods of a real cluster in the model of the kubelet, in step with the wall clock. */
final class SimulatedPods {
    /** Gets what kubelets report about a pod. */
    interface Reports {
        void status(JsonNode pod, boolean running, boolean ready);
    }

    private static final class Mirror {
        private final JsonNode real;
        private final Pod pod;
        private final WorkloadSpec version;
        private boolean running;
        private boolean ready;
        private long availableAt = -1;

        Mirror(JsonNode real, Pod pod, WorkloadSpec version) {
            this.real = real;
            this.pod = pod;
            this.version = version;
            ready = Pods.isReady(real);
            running = ready;
        }
    }

    private final ClusterChange change;
    private final Reports reports;
    private final Consumer<JsonNode> stopped;
    private final DrivenKubelets kubelets;
    private final List<String> machines;
    private final Map<String, Mirror> byUid = new LinkedHashMap<>();
    private final Map<Pod, Mirror> byPod = new HashMap<>();
    private final Set<Pod> written = new LinkedHashSet<>();
    private long offset;

    SimulatedPods(ClusterChange change, Reports reports, Consumer<JsonNode> stopped) {
        this.change = change;
        this.reports = reports;
        this.stopped = stopped;
        kubelets = new DrivenKubelets(change.machines(), change.options(), change.seed(), written::add);
        machines = change.machines().machines().stream().map(MachineSpec::name).toList();
    }

    /** Starts a pod once it is bound, and stops it once it is deleted. */
    void see(JsonNode real, boolean gone, WorkloadSpec version) {
        int machine = machines.indexOf(Pods.node(real));
        if (machine < 0) {
            return;
        }
        Mirror mirror = byUid.computeIfAbsent(
                Pods.uid(real),
                uid -> new Mirror(real, kubelets.start(WorkloadId.own(real).name(), version, machine), version));
        byPod.put(mirror.pod, mirror);
        if (gone || Pods.isEnding(real)) {
            kubelets.stop(mirror.pod);
        }
    }

    /** Lets the pods seen so far start, as if they had been deployed long ago, and takes that moment as time 0. */
    void warmUp() {
        offset = ClusterChange.START.toNanos() + change.longestTurnNanos();
        advance(0);
    }

    /** Simulates up to this time, and reports what has changed. */
    void advance(long now) {
        kubelets.simulation().runUntil(Math.max(kubelets.simulation().now(), offset + now));
        for (Pod pod : written) {
            Mirror mirror = byPod.get(pod);
            boolean running = pod.phase() != Pod.Phase.PENDING;
            if (pod.isReady() && mirror.availableAt < 0) {
                mirror.availableAt =
                        pod.status().readySince() + pod.template().terms().minReadyNanos();
            }
            if (pod.isRemoved()) {
                stopped.accept(mirror.real);
            } else if (running != mirror.running || pod.isReady() != mirror.ready) {
                mirror.running = running;
                mirror.ready = pod.isReady();
                reports.status(mirror.real, running, mirror.ready);
            }
        }
        written.clear();
    }

    /** True if a pod is about to stop or to become available, or the API server has yet to learn that it is ready. */
    boolean isInTransit(JsonNode real) {
        Mirror mirror = byUid.get(Pods.uid(real));
        return mirror != null
                && (Pods.isEnding(real)
                        || Pods.isReady(real) != mirror.ready
                        || (mirror.availableAt < 0
                                ? obstacle(real).isEmpty()
                                : kubelets.simulation().now() < mirror.availableAt));
    }

    /** Returns why a bound pod will not become ready by itself. */
    Optional<String> obstacle(JsonNode real) {
        Mirror mirror = byUid.get(Pods.uid(real));
        if (mirror == null || mirror.ready) {
            return Optional.empty();
        } else if (!mirror.pod.refusal().isEmpty()) {
            return Optional.of("the simulated pod " + mirror.pod.name() + " cannot start: " + mirror.pod.refusal());
        }
        return change.readyNanos(mirror.version).isEmpty()
                ? Optional.of("the simulated pod " + mirror.pod.name() + " does not become ready")
                : Optional.empty();
    }
}
