package dev.drydock.sim.orchestration;

import dev.drydock.sim.container.ContainerSpec;
import java.util.List;
import java.util.Optional;

/** A change that an operator requests from an orchestrator. */
public sealed interface Change {

    /** A change of one workload. */
    sealed interface OfWorkload extends Change {
        String workload();
    }

    /** A change of one machine, by its number. */
    sealed interface OfMachine extends Change {
        int machine();
    }

    /** Replaces the containers of a workload: a new revision. */
    record Update(String workload, List<ContainerSpec> containers) implements OfWorkload {
        public Update {
            containers = List.copyOf(containers);
        }
    }

    /**
     * Deploys the changed definition of a workload: containers, replicas and terms. Under an autoscaler, the number of
     * replicas changes only if the terms state one.
     */
    record Redeploy(WorkloadSpec to) implements OfWorkload {
        @Override
        public String workload() {
            return to.name();
        }
    }

    /** Returns a workload to its previous revision. */
    record Rollback(String workload) implements OfWorkload {}

    /** Changes the number of replicas. */
    record Scale(String workload, int replicas) implements OfWorkload {}

    /** Moves all replicas off a machine and places none there. */
    record Drain(int machine) implements OfMachine {}

    /** Allows new replicas on a machine again. */
    record Activate(int machine) implements OfMachine {}

    /** Returns the workload that gets a new revision, if the change creates one. */
    default Optional<String> updated() {
        return switch (this) {
            case Update update -> Optional.of(update.workload());
            case Redeploy redeploy -> Optional.of(redeploy.to().name());
            default -> Optional.empty();
        };
    }
}
