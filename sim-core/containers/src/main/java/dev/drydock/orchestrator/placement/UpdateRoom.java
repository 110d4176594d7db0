package dev.drydock.orchestrator.placement;

import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;

/** Asks an orchestrator's scheduler whether a further replica fits beside all that run. */
public interface UpdateRoom {
    /** Returns the scheduler's reason against the first new replica of an update. A global workload needs room beside each of its replicas. */
    Optional<String> refusal(WorkloadSpec workload);

    /** Explains a pending replica; empty if the layout alone does not, as when no volume is left. */
    Optional<PendingReason> pending(WorkloadSpec workload);

    /** Counts the replicas that find no other machine if these are lost, except those of global workloads. */
    int unplaceable(List<Integer> lost);

    /**
     * Why a replica is pending.
     *
     * @param text in the scheduler's words
     * @param lacksRoom true if it would fit on larger machines
     * @param isAssumed true if only the ids or platforms of the machines keep it off, which the model assumes
     */
    record PendingReason(String text, boolean lacksRoom, boolean isAssumed) {}
}
