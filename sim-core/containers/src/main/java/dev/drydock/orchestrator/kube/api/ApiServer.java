package dev.drydock.orchestrator.kube.api;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.IdMap;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.orchestration.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The API server and its etcd, as one store. Readers see a write at once, so controllers need no expectations, by
 * which real ones account for their own writes. Watchers are notified, and so react, one write and one watch delay
 * later.
 */
public final class ApiServer extends Entity {
    private static final int POD = 0;
    private static final int NODE = 1;
    private static final int WORKLOAD = 2;

    private final World world;
    private final Simulation simulation;
    private final KubernetesOptions options;
    private final List<ApiWatcher> watchers = new ArrayList<>();
    private final List<Consumer<Pod>> indexes = new ArrayList<>();
    private final Map<String, Workload> workloads = new LinkedHashMap<>();
    /** Pods by workload and number, the oldest first. */
    private final Map<String, Map<Long, Pod>> byWorkload = new LinkedHashMap<>();

    private final List<IdMap<Pod>> byMachine = new ArrayList<>();
    private final List<KubeNode> nodes = new ArrayList<>();
    private long uids;

    /** Null until the first pod with a quota is to be created. */
    private QuotaUsage quotas;

    /** Creates a cluster of these machines, all of them ready, without workloads. */
    public ApiServer(World world, KubernetesOptions options) {
        super(world.simulation());
        this.world = world;
        this.simulation = world.simulation();
        this.options = options;
        for (int i = 0; i < world.machines().size(); i++) {
            nodes.add(new KubeNode(i, world.machines().spec(i)));
            byMachine.add(new IdMap<>());
        }
    }

    /** Returns the machines and engines that the cluster runs on. */
    public World world() {
        return world;
    }

    public KubernetesOptions options() {
        return options;
    }

    /** Adds a watcher; watchers are notified in the order in which they were added. */
    public void watch(ApiWatcher watcher) {
        watchers.add(watcher);
    }

    /**
     * Adds an index of pods. Unlike a watcher it gets a pod within every write, so it is as current as a read. It must
     * not write or schedule anything.
     */
    public void index(Consumer<Pod> index) {
        indexes.add(index);
    }

    public long now() {
        return simulation.now();
    }

    /** Adds a workload without notifying watchers; see {@link #announce}. */
    public Workload add(String name, Kind kind, int replicas, PodTemplate template) {
        Workload workload = new Workload(workloads.size(), name, kind, replicas, template);
        workloads.put(name, workload);
        byWorkload.put(name, new LinkedHashMap<>());
        return workload;
    }

    /** Exempts the pods with which the workloads start from the controllers' rate limits. */
    public void preload() {
        workloads.values().forEach(each -> each.preloaded = each.replicas > 0 || each.kind() == Kind.GLOBAL);
    }

    /** Notifies watchers of a workload. */
    public void announce(Workload workload) {
        announce(workload, 0);
    }

    /** Notifies watchers of a workload that is written after a delay. */
    public void announce(Workload workload, long delayNanos) {
        simulation.schedule(this, delayNanos + options.hopNanos(), WORKLOAD, 0, workload);
    }

    /** Returns the workloads in the order of their names. */
    public List<Workload> workloads() {
        return workloads.values().stream()
                .sorted(Comparator.comparing(Workload::name))
                .toList();
    }

    /** Returns those of these workloads that exist. */
    public List<Workload> workloads(List<String> names) {
        return names.stream().filter(workloads::containsKey).map(workloads::get).toList();
    }

    /**
     * Returns a workload by its name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public Workload workload(String name) {
        Workload workload = workloads.get(name);
        if (workload == null) {
            throw new IllegalArgumentException("there is no workload " + name);
        }
        return workload;
    }

    /** Sets the wanted number of pods. */
    public void scale(Workload workload, int to) {
        if (workload.replicas() != to) {
            workload.replicas = to;
            world.course().wantedChanged();
            announce(workload);
        }
    }

    /** Sets the pod template of a workload; returns true if that changes anything. */
    public boolean revise(Workload workload, PodTemplate template) {
        boolean changed = workload.revise(template);
        if (changed) {
            announce(workload);
        }
        return changed;
    }

    /** Restores the previous revision of a workload; returns false if there is none. */
    public boolean rollBack(Workload workload) {
        boolean changed = workload.rollBack();
        if (changed) {
            announce(workload);
        }
        return changed;
    }

    /** Reports the status of a workload's update. */
    public void rollout(Workload workload, RolloutStatus status) {
        workload.rollout = status;
        world.course().rollout(workload.name(), status);
    }

    /** Marks the update or rollback of a workload as complete, because all its pods are as wanted. */
    public void complete(Workload workload) {
        RolloutStatus completed = workload.rollout().completed();
        if (completed != workload.rollout()) {
            rollout(workload, completed);
        }
    }

    public List<KubeNode> nodes() {
        return List.copyOf(nodes);
    }

    public KubeNode node(int machine) {
        return nodes.get(machine);
    }

    /** Renews the lease of a node. */
    public void renew(int machine) {
        nodes.get(machine).renewedNanos = simulation.now();
    }

    public void cordon(int machine, boolean cordoned) {
        nodes.get(machine).cordoned = cordoned;
        simulation.schedule(this, options.hopNanos(), NODE, machine);
        world.course().wantedChanged();
    }

    /** Sets whether a node is ready. */
    public void ready(int machine, boolean ready) {
        nodes.get(machine).ready = ready;
        simulation.schedule(this, options.hopNanos(), NODE, machine);
        world.course().wantedChanged();
    }

    /** Sets whether the pods of a node are being evicted. */
    public void evicting(int machine, boolean evicting) {
        nodes.get(machine).evicting = evicting;
        simulation.schedule(this, options.hopNanos(), NODE, machine);
        world.course().wantedChanged();
    }

    /** Returns the pods of a workload that are not removed, the oldest first. */
    public List<Pod> pods(String workload) {
        return List.copyOf(byWorkload.get(workload).values());
    }

    /** Returns the pods on a machine that are not removed, the oldest first. */
    public List<Pod> podsOn(int machine) {
        return new ArrayList<>(byMachine.get(machine).values());
    }

    /** Returns why the API server refuses to create a pod of a workload; empty if it admits the pod. */
    public Optional<String> refusal(Workload workload, PodTemplate template) {
        if (template.terms().rejection().isPresent()
                || workload.terms().quotas().isEmpty()) {
            return template.terms().rejection();
        }
        if (quotas == null) {
            quotas = new QuotaUsage();
            byWorkload.values().forEach(pods -> pods.values().forEach(quotas::add));
        }
        return quotas.refusal(workload.terms(), template, now());
    }

    /**
     * Creates a pod.
     *
     * @param behindNanos additional delay before watchers are notified
     */
    public Pod create(Pod.Identity identity, PodTemplate template, long behindNanos) {
        Pod pod = new Pod(uids++, workload(identity.workload()), identity, template, simulation.now());
        byWorkload.get(identity.workload()).put(pod.uid(), pod);
        if (quotas != null) {
            quotas.add(pod);
        }
        written(pod, behindNanos);
        return pod;
    }

    /** Binds a pod to a machine. */
    public void place(Pod pod, int machine) {
        pod.machine = machine;
        byMachine.get(machine).set(pod.uid(), pod);
        changed(pod);
    }

    /** Records that a kubelet has accepted a pod. */
    public void started(Pod pod) {
        pod.startedNanos = simulation.now();
        changed(pod);
    }

    /** Updates the status of a pod, if it has changed. */
    public void report(Pod pod, Pod.Status status) {
        if (!pod.isRemoved() && !pod.status().equals(status)) {
            pod.status = status;
            changed(pod);
        }
    }

    /** Marks a pod as not ready, because its node is unreachable. */
    public void unready(Pod pod) {
        if (pod.isReady()) {
            Pod.Status last = pod.status();
            report(pod, new Pod.Status(last.phase(), false, simulation.now(), last.restarts(), last.containers()));
        }
    }

    /** Deletes a pod: at once if it has no machine yet or no grace period, otherwise when its kubelet has ended it. */
    public void delete(Pod pod) {
        if (pod.isEnding() || pod.isRemoved()) {
            return;
        }
        pod.deletedNanos = simulation.now();
        if (quotas != null) {
            quotas.deleted(pod);
        }
        if (pod.isPlaced() && pod.template().terms().graceNanos() > 0) {
            changed(pod);
        } else {
            remove(pod);
        }
    }

    /** Removes a pod that has ended. */
    public void remove(Pod pod) {
        if (!pod.isRemoved()) {
            pod.removed = true;
            byWorkload.get(pod.workload()).remove(pod.uid());
            if (pod.isPlaced()) {
                byMachine.get(pod.machine()).remove(pod.uid());
            }
            changed(pod);
        }
    }

    private void changed(Pod pod) {
        if (quotas != null && (pod.isRemoved() || pod.isFinished())) {
            quotas.release(pod);
        }
        written(pod, 0);
    }

    private void written(Pod pod, long behindNanos) {
        indexes.forEach(index -> index.accept(pod));
        simulation.schedule(this, options.hopNanos() + behindNanos, POD, 0, pod);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case POD -> watchers.forEach(watcher -> watcher.pod((Pod) payload));
            case NODE -> watchers.forEach(watcher -> watcher.node(nodes.get((int) argument)));
            default -> watchers.forEach(watcher -> watcher.workload((Workload) payload));
        }
    }
}
