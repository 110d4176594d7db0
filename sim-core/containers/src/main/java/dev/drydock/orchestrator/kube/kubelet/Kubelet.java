package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.engine.Boot;
import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ClusterPart;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Engine;
import dev.drydock.sim.container.IdMap;
import java.util.ArrayList;
import java.util.List;

/**
 * The agent on one machine: runs the containers of the pods placed there, checks them periodically, reports their
 * status to the API server, and renews the lease of its node. While its network is cut it continues with its last known
 * pods, and reports everything afterwards.
 */
final class Kubelet extends ClusterPart {
    private static final int LEASE = 0;
    private static final int RELIST = 1;
    private static final int TASK = 2;

    private final int machine;
    private final VolumeAttachments volumes;
    private final SimTimer lease;
    private final SimTimer relist;
    private final long relistNanos;
    private final long phase;
    private final IdMap<PodWorker> workers = new IdMap<>();
    private final IdMap<PodWorker> dirty = new IdMap<>();
    private long relistAt = Long.MAX_VALUE;
    /** Null until it first starts. */
    private Boot boot;

    Kubelet(int machine, ApiServer api, VolumeAttachments volumes) {
        super(api);
        this.volumes = volumes;
        this.machine = machine;
        this.lease = simulation.timer(this, LEASE, 0);
        this.relist = simulation.timer(this, RELIST, 0);
        this.relistNanos = options.kubeletRelist().toNanos();
        this.phase = simulation.stream("orchestrator/kubelet").nextLong(relistNanos);
    }

    ApiServer api() {
        return api;
    }

    Engine engine() {
        return world.engine();
    }

    long now() {
        return simulation.now();
    }

    void boot() {
        if (!world.machines().isUp(machine)) {
            return;
        }
        boot = world.machines().boot(machine);
        long period = options.leaseRenewal().toNanos();
        lease.arm(simulation.stream("orchestrator/kubelet").nextLong(period));
        reconnect();
    }

    /** Handles a crash of the machine. */
    void crash() {

        lease.cancel();
        relist.cancel();
        relistAt = Long.MAX_VALUE;
        workers.clear();
        dirty.clear();
    }

    /** Handles a restored connection to the API server: renews the lease, fetches its pods and reports their status. */
    void reconnect() {
        if (!isConnected()) {
            return;
        }
        api.renew(machine);
        api.podsOn(machine).forEach(this::podChanged);
        for (PodWorker worker : new ArrayList<>(workers.values())) {
            if (worker.pod().isRemoved()) {
                worker.end();
            }
            worker.report();
        }
    }

    boolean isConnected() {
        return boot != null && boot.isHeard();
    }

    /** Handles a pod that was placed here, deleted, or removed. */
    void podChanged(Pod pod) {
        if (!isConnected()) {
            return;
        }
        PodWorker worker = workers.get(pod.uid());
        if (worker == null && !pod.isRemoved() && !pod.isFinished()) {
            if (!pod.isEnding() && !volumes.attach(pod)) {
                return;
            }
            worker = new PodWorker(this, pod);
            workers.set(pod.uid(), worker);
            if (!pod.isEnding()) {
                worker.begin();
            }
        }
        if (worker != null && (pod.isEnding() || pod.isRemoved())) {
            worker.end();
        } else if (worker == null && pod.isEnding()) {
            api.remove(pod);
        }
    }

    void forget(Pod pod) {
        workers.remove(pod.uid());
        dirty.remove(pod.uid());
    }

    Container create(ContainerSpec spec, ContainerListener listener) {
        return world.engine().create(machine, spec, listener);
    }

    /** Marks a pod that has changed, which the kubelet notices at its next periodic check. */
    void markChanged(PodWorker worker) {
        markChangedAt(worker, now());
    }

    /** Has the first periodic check after this time include a pod. */
    void markChangedAt(PodWorker worker, long timeNanos) {
        dirty.set(worker.pod().uid(), worker);
        long since = Math.floorMod(timeNanos - phase, relistNanos);
        long at = timeNanos + relistNanos - since;
        if (at < relistAt) {
            relistAt = at;
            relist.arm(at - now());
        }
    }

    /** Runs a task after a delay, unless the machine crashes before. */
    void after(long delayNanos, Runnable task) {
        Boot current = boot;
        simulation.schedule(this, delayNanos, TASK, 0, (Runnable) () -> current.run(task));
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case LEASE -> {
                lease.arm(options.leaseRenewal().toNanos());
                if (isConnected()) {
                    api.renew(machine);
                }
            }
            case RELIST -> check();
            default -> ((Runnable) payload).run();
        }
    }

    private void check() {
        relistAt = Long.MAX_VALUE;
        List<PodWorker> changed = List.copyOf(dirty.values());
        dirty.clear();
        changed.forEach(PodWorker::sync);
    }
}
