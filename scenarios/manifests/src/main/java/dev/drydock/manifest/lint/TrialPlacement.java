package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Where the replicas of each workload run once the simulated orchestrator has placed them. */
final class TrialPlacement {
    private final List<MachineSpec> machines;
    private final Map<String, List<PlacedReplica>> byWorkload;

    /**
     * The placement of one workload.
     *
     * @param machines one for each placed replica
     * @param pending number of replicas that do not fit
     */
    record Result(List<MachineSpec> machines, int pending) {}

    TrialPlacement(ContainerLayout layout) {
        machines = layout.machines();
        byWorkload = layout.replicas().stream()
                .collect(Collectors.groupingBy(each -> each.demand().group(), TreeMap::new, Collectors.toList()));
    }

    Result result(WorkloadSpec workload) {
        List<PlacedReplica> replicas = byWorkload.getOrDefault(workload.name(), List.of());
        List<MachineSpec> placed = replicas.stream()
                .filter(each -> !each.isPending())
                .map(each -> machines.get(each.machine()))
                .toList();
        return new Result(placed, replicas.size() - placed.size());
    }
}
