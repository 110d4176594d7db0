package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Places workloads onto empty machines in one go, as an orchestrator would at the start. */
public interface Scheduler {

    /**
     * Decides the machine of each replica.
     *
     * @param course receives each decision if it records decisions
     */
    ContainerLayout place(List<MachineSpec> machines, List<WorkloadSpec> workloads, Course course);

    /** Returns the room that is left in one of its layouts; empty if it has no rules to ask. */
    default Optional<UpdateRoom> room(ContainerLayout layout, List<WorkloadSpec> workloads) {
        return Optional.empty();
    }

    /** Returns a test that passes for machines on which {@link #place} would leave no replica pending. */
    default Predicate<List<MachineSpec>> suffice(List<WorkloadSpec> workloads) {
        return machines -> place(machines, workloads, Course.SILENT).pending() == 0;
    }
}
