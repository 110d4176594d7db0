package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What runs on each machine once the simulated orchestrator has placed some workloads, and why other replicas do not fit.
 */
final class TrialPlacement {
    private final List<OccupiedMachine> hosts = new ArrayList<>();
    private final Map<String, Result> results = new LinkedHashMap<>();

    /**
     * The placement of one workload.
     *
     * @param machines one for each placed replica
     * @param pending number of replicas that do not fit
     * @param reasons for the first pending replica: why machines were excluded, with their number
     */
    record Result(List<MachineSpec> machines, int pending, Map<String, Integer> reasons) {
        /** Formats {@code too little memory on 2, a host port is already in use on 1}. */
        String explained() {
            List<String> parts = new ArrayList<>();
            reasons.forEach((reason, count) -> parts.add(reason + " on " + count));
            return String.join(", ", parts);
        }
    }

    TrialPlacement(Project project) {
        ContainerLayout layout = project.layout();
        layout.machines().forEach(each -> hosts.add(new OccupiedMachine(each)));
        Map<String, List<PlacedReplica>> byWorkload = new LinkedHashMap<>();
        for (PlacedReplica each : layout.replicas()) {
            String name = each.demand().group();
            byWorkload.computeIfAbsent(name, any -> new ArrayList<>()).add(each);
            if (!each.isPending()) {
                project.workload(name).ifPresent(hosts.get(each.machine())::take);
            }
        }
        byWorkload.forEach((name, replicas) -> {
            List<MachineSpec> placed = replicas.stream()
                    .filter(each -> !each.isPending())
                    .map(each -> layout.machines().get(each.machine()))
                    .toList();
            int pending = replicas.size() - placed.size();
            results.put(
                    name,
                    new Result(
                            placed,
                            pending,
                            pending > 0 ? refusals(project.workload(name).orElseThrow()) : Map.of()));
        });
    }

    /** Words why the machines take no further replica, with their number for each reason. */
    private Map<String, Integer> refusals(WorkloadSpec workload) {
        Map<String, Integer> reasons = new TreeMap<>();
        hosts.stream()
                .filter(host -> workload.kind() != WorkloadSpec.Kind.GLOBAL || host.count(workload) == 0)
                .map(host -> PlacementFilters.refusal(workload, host, hosts))
                .forEach(why ->
                        reasons.merge(why.isEmpty() ? "another rule (drydock place names it)" : why, 1, Integer::sum));
        return reasons;
    }

    /** True if the resources of some machine are what keeps another replica from it. */
    boolean lacksRoom(WorkloadSpec workload) {
        return hosts.stream()
                .anyMatch(host -> !host.lacks(workload.requests()).isEmpty()
                        && PlacementFilters.brokenRule(workload, host, hosts).isEmpty());
    }

    Result result(WorkloadSpec workload) {
        return results.getOrDefault(workload.name(), new Result(List.of(), 0, Map.of()));
    }

    /** Words why a new replica does not fit beside the old ones; in the scheduler's words if these filters do not know its rule. */
    String explained(WorkloadSpec workload, String ofScheduler) {
        boolean global = workload.kind() == WorkloadSpec.Kind.GLOBAL;
        Map<String, Integer> reasons = new TreeMap<>();
        hosts.stream()
                .filter(host -> !global || host.count(workload) > 0)
                .map(host -> PlacementFilters.refusal(workload, host, hosts))
                .filter(why -> !global || !why.isEmpty())
                .forEach(why -> reasons.merge(why, 1, Integer::sum));
        return reasons.isEmpty() || reasons.containsKey("")
                ? ofScheduler
                : new Result(List.of(), 1, reasons).explained();
    }
}
