package dev.drydock.orchestrator.kube.deployment;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.api.WorkloadController;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps the wanted number of pods of each ReplicaSet and reports how many are available (kubernetes/kubernetes,
 * pkg/controller/replicaset/replica_set.go). Finished and terminating pods do not count and are replaced at once. Pods
 * are created in batches of 1, 2, 4 and so on, one write apart (slowStartBatch).
 */
final class ReplicaSetController extends WorkloadController {
    private final Consumer<Workload> statusChanged;
    private final DeletionOrder deletions;
    private final Map<String, List<ReplicaSet>> sets = new LinkedHashMap<>();

    /**
     * @param statusChanged called with workloads whose ReplicaSets have a new status
     */
    ReplicaSetController(ApiServer api, Consumer<Workload> statusChanged) {
        super(api, Kind.REPLICATED);
        this.statusChanged = statusChanged;
        this.deletions = new DeletionOrder(api.nodes().size());
        api.index(this::written);
    }

    private void written(Pod pod) {
        for (ReplicaSet set : sets.getOrDefault(pod.workload(), List.of())) {
            if (set.revision == pod.revision()) {
                set.pods.written(pod);
            }
        }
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
        boolean changed = false;
        for (ReplicaSet set : sets(workload.name())) {
            // Pods created or deleted in this round count only in the status of the next.
            ReplicaSet.Status status =
                    set.pods.status(workload.terms().minReadyNanos(), api.now(), due -> enqueueAt(workload, due));
            manage(workload, set);
            changed |= !status.equals(set.status);
            set.status = status;
        }
        if (changed) {
            statusChanged.accept(workload);
        }
    }

    private void manage(Workload workload, ReplicaSet set) {
        int missing = set.replicas - set.pods.active();
        if (missing < 0) {
            List<SetPods> related =
                    sets(workload.name()).stream().map(each -> each.pods).toList();
            deletions.first(-missing, set.pods, related, api.now()).forEach(api::delete);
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
