package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.api.WorkloadController;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the wanted number of pods of each ReplicaSet and reports how many are available (kubernetes/kubernetes,
 * pkg/controller/replicaset/replica_set.go). Finished and terminating pods do not count and are replaced at once. Pods
 * are created in batches of 1, 2, 4 and so on, one write apart (slowStartBatch).
 */
final class ReplicaSetController extends WorkloadController {
    private final Consumer<Workload> statusChanged;
    private final SortedMap<String, List<ReplicaSet>> sets = new TreeMap<>();

    /**
     * @param statusChanged called with workloads whose ReplicaSets have a new status
     */
    ReplicaSetController(ApiServer api, Consumer<Workload> statusChanged) {
        super(api, Kind.REPLICATED);
        this.statusChanged = statusChanged;
    }

    /** Returns the ReplicaSets of a Deployment, the oldest first. */
    List<ReplicaSet> sets(String workload) {
        return sets.computeIfAbsent(workload, name -> new ArrayList<>());
    }

    @Override
    public void workload(Workload workload) {
        // The Deployment's controller resizes ReplicaSets.
    }

    @Override
    protected void sync(Workload workload) {
        List<Pod> pods = api.pods(workload.name());
        boolean changed = false;
        for (ReplicaSet set : sets(workload.name())) {
            List<Pod> own = new ArrayList<>();
            for (Pod pod : pods) {
                if (pod.revision() == set.revision && pod.isActive()) {
                    own.add(pod);
                }
            }
            // Pods created or deleted in this round count only in the status of the next.
            ReplicaSet.Status status = status(workload, own);
            manage(workload, set, own, pods);
            changed |= !status.equals(set.status);
            set.status = status;
        }
        if (changed) {
            statusChanged.accept(workload);
        }
    }

    private ReplicaSet.Status status(Workload workload, List<Pod> pods) {
        int ready = 0;
        int available = 0;
        for (Pod pod : pods) {
            ready += pod.isReady() ? 1 : 0;
            available += isAvailable(workload, pod) ? 1 : 0;
            enqueueWhenAvailable(workload, pod);
        }
        return new ReplicaSet.Status(pods.size(), ready, available);
    }

    private void manage(Workload workload, ReplicaSet set, List<Pod> own, List<Pod> related) {
        int missing = set.replicas - own.size();
        if (missing < 0) {
            DeletionOrder.of(own, related, api.now()).subList(0, -missing).forEach(api::delete);
        }
        long behind = 0;
        int batch = 1;
        for (int i = 0, inBatch = 0; i < missing && admits(workload, set.template); i++, inBatch++) {
            if (inBatch == batch) {
                inBatch = 0;
                batch *= 2;
                behind += options.apiLatency().toNanos();
            }
            api.create(new Pod.Identity(set.nextPod(), workload.name(), set.revision, -1), set.template, behind);
        }
    }
}
