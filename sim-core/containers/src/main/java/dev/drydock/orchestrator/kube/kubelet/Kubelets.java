package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ApiWatcher;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import java.util.ArrayList;
import java.util.List;

/** The kubelets of a cluster, one on each machine. They crash and restart with their machines. */
public final class Kubelets implements ApiWatcher, MachineObserver {
    private final List<Kubelet> kubelets = new ArrayList<>();
    private final VolumeAttachments volumes;

    /** Creates kubelets that watch the API server but have not started. */
    public Kubelets(ApiServer api) {
        this.volumes = new VolumeAttachments(api);
        Machines machines = api.world().machines();
        for (int i = 0; i < machines.size(); i++) {
            kubelets.add(new Kubelet(i, api, volumes));
        }
        api.watch(this);
        machines.observe(this);
    }

    /** Starts the kubelet of each machine that is up. */
    public void start() {
        kubelets.forEach(Kubelet::boot);
    }

    @Override
    public void pod(Pod pod) {
        if (pod.isPlaced()) {
            kubelets.get(pod.machine()).podChanged(pod);
        }
        if (pod.isRemoved() || pod.isFinished()) {
            volumes.release(pod, next -> kubelets.get(next.machine()).podChanged(next));
        }
    }

    @Override
    public void crashed(int machine) {
        kubelets.get(machine).crash();
    }

    @Override
    public void restored(int machine) {
        kubelets.get(machine).boot();
    }

    @Override
    public void cut(int machine, boolean off) {
        if (!off) {
            kubelets.get(machine).reconnect();
        }
    }
}
