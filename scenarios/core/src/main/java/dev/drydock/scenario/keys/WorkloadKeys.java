package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.WorkloadSpec;

/** The keys under {@code workload}, which {@link WorkloadSpec} defines. */
final class WorkloadKeys {
    private WorkloadKeys() {}

    static final RecordForm<WorkloadSpec> FORM = OptionKeys.of(WorkloadSpec.class, WorkloadKeys::check);

    private static void check(WorkloadSpec workload) {
        if (workload.arrivals() instanceof ArrivalSpec.Trace trace
                && !trace.workNanos().isEmpty()) {
            throw new IllegalArgumentException(
                    "a trace with work is for services; the operations of a workload have no work");
        }
    }
}
