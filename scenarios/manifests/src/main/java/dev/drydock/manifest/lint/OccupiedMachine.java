package dev.drydock.manifest.lint;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A machine and the workloads placed on it in a trial placement. */
final class OccupiedMachine {

    private final MachineSpec machine;
    private final Map<String, String> labels;
    private final Map<String, WorkloadSpec> taken = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private boolean keepsApart;
    private Resources used = Resources.NONE;

    OccupiedMachine(MachineSpec machine) {
        this.machine = machine;
        this.labels = Domains.labels(machine);
    }

    /** The labels of the machine as in Kubernetes. */
    Map<String, String> labels() {
        return labels;
    }

    /** The value of a label; empty if the machine does not have it. */
    Optional<String> domain(String key) {
        return Optional.ofNullable(labels.get(key));
    }

    MachineSpec machine() {
        return machine;
    }

    /** The workloads on the machine, without duplicates. */
    Collection<WorkloadSpec> taken() {
        return taken.values();
    }

    /** True if a workload on the machine excludes others by anti-affinity. */
    boolean keepsApart() {
        return keepsApart;
    }

    void take(WorkloadSpec workload) {
        taken.put(workload.name(), workload);
        counts.merge(workload.name(), 1, Integer::sum);
        used = used.plus(workload.requests());
        keepsApart |= workload.kube()
                .filter(terms -> !terms.affinity().requiredApart().isEmpty())
                .isPresent();
    }

    int count(WorkloadSpec workload) {
        return counts.getOrDefault(workload.name(), 0);
    }

    /** Names a resource that is insufficient; empty if there is none. */
    String lacks(Resources wanted) {
        Resources after = used.plus(wanted);
        Resources capacity = machine.capacity();
        if (wanted.cpuMillis() > 0 && after.cpuMillis() > capacity.cpuMillis()) {
            return "too little cpu";
        }
        if (wanted.memoryBytes() > 0 && after.memoryBytes() > capacity.memoryBytes()) {
            return "too little memory";
        }
        if (wanted.diskBytes() > 0 && capacity.diskBytes() > 0 && after.diskBytes() > capacity.diskBytes()) {
            return "too little disk";
        }
        return wanted.others().keySet().stream()
                .filter(name -> after.other(name) > capacity.other(name))
                .findFirst()
                .map(name -> "too little " + name)
                .orElse("");
    }
}
