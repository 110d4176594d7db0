package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Places workloads on empty machines as well as both orchestrators can: each replica goes to an allowed machine,
 * preferably the one with the fewest replicas of the same workload, then the one with the most free resources. Replicas
 * that do not fit are pending.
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

    TrialPlacement(List<MachineSpec> machines) {
        machines.forEach(each -> hosts.add(new OccupiedMachine(each)));
    }

    /** Places all workloads of a project: manifests where the simulated Kubernetes puts them. */
    static TrialPlacement of(Project project) {
        TrialPlacement trial = new TrialPlacement(project.machines());
        return project.placed()
                .map(luck -> trial.follow(luck.races().getFirst(), project))
                .orElseGet(() -> trial.place(project.workloads()));
    }

    private TrialPlacement follow(ContainerLayout layout, Project project) {
        Map<String, List<PlacedReplica>> byWorkload = new LinkedHashMap<>();
        for (PlacedReplica each : layout.replicas()) {
            String name = each.demand().group();
            byWorkload.computeIfAbsent(name, any -> new ArrayList<>()).add(each);
            if (!each.isPending()) {
                hosts.get(each.machine()).take(project.workload(name).orElseThrow());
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
        return this;
    }

    /** Words why the machines take no further replica, with their number for each reason. */
Map<String, Integer> refusals(WorkloadSpec workload) {
        Map<String, Integer> reasons = new TreeMap<>();
        hosts.stream()
                .filter(host -> workload.kind() != WorkloadSpec.Kind.GLOBAL || host.count(workload) == 0)
                .map(host -> PlacementFilters.refusal(workload, host, hosts))
                .forEach(why ->
                        reasons.merge(why.isEmpty() ? "another rule (drydock place names it)" : why, 1, Integer::sum));
        return reasons;
    }

    /** Places all workloads, those with higher priority first. */
    TrialPlacement place(List<WorkloadSpec> workloads) {
        List<WorkloadSpec> sorted = new ArrayList<>(workloads);
        sorted.sort(Comparator.comparingInt(
                workload -> -workload.kube().map(terms -> terms.priority()).orElse(0)));
        sorted.forEach(workload -> place(workload, workload.replicas()));
        return this;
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

    /** Places {@code replicas} more replicas. */
    Result place(WorkloadSpec workload, int replicas) {
        List<MachineSpec> placed = new ArrayList<>();
        Map<String, Integer> reasons = new TreeMap<>();
        int pending = 0;
        boolean global = workload.kind() == WorkloadSpec.Kind.GLOBAL;
        for (int i = 0; i < (global ? hosts.size() : replicas); i++) {
            Map<String, Integer> why = new TreeMap<>();
            List<OccupiedMachine> open = new ArrayList<>();
            for (OccupiedMachine host : hosts) {
                String refusal = global && host.count(workload) > 0
                        ? OccupiedMachine.THERE
                        : PlacementFilters.refusal(workload, host, hosts);
                if (refusal.isEmpty()) {
                    open.add(host);
                } else {
                    why.merge(refusal, 1, Integer::sum);
                }
            }
            if (open.isEmpty()) {
                pending++;
                reasons = reasons.isEmpty() ? why : reasons;
            } else {
                OccupiedMachine best = open.stream().min(order(workload)).get();
                best.take(workload);
                placed.add(best.machine());
            }
        }
        if (global) {
            pending = 0;
        }
        Result result = new Result(placed, pending, reasons);
        results.put(workload.name(), result);
        return result;
    }

    /** Finds the machines that have a replica of a global workload, but cannot run a second one; those count as pending. */
    Result beside(WorkloadSpec workload) {
        Map<String, Integer> reasons = new TreeMap<>();
        List<String> refusals = hosts.stream()
                .filter(host -> host.count(workload) > 0)
                .map(host -> PlacementFilters.refusal(workload, host, hosts))
                .filter(refusal -> !refusal.isEmpty())
                .toList();
        refusals.forEach(refusal -> reasons.merge(refusal, 1, Integer::sum));
        return new Result(List.of(), refusals.size(), reasons);
    }

    private Comparator<OccupiedMachine> order(WorkloadSpec workload) {
        Comparator<OccupiedMachine> order = Comparator.comparingInt(host -> 0);
        for (String key : PlacementFilters.spreadKeys(workload)) {
            order = order.thenComparingInt(host ->
                    PlacementFilters.inDomain(workload, key, host.domain(key).orElse(""), hosts));
        }
        return order.thenComparingInt(host -> host.count(workload)).thenComparingDouble(OccupiedMachine::use);
    }
}
