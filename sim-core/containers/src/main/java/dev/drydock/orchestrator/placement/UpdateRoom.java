package dev.drydock.orchestrator.placement;

import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.Optional;

/** Asks an orchestrator's scheduler whether the first new replica of an update fits beside all that run. */
public interface UpdateRoom {
    /** Returns the scheduler's reason if it does not. A global workload needs room beside each of its replicas. */
    Optional<String> refusal(WorkloadSpec workload);
}
