package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Schedules by a placement policy, which gets all replicas at once, in the order of the workloads. A global workload
 * gets one replica on every machine, which is placed before the others. Only resources are considered: taints,
 * constraints and affinities are rules of orchestrators.
 *
 * @param seed seed of the policy's random draws
 */
public record PolicyScheduler(PlacementSpec<?> policy, long seed) implements Scheduler {

    @Override
    public ContainerLayout place(List<MachineSpec> machines, List<WorkloadSpec> workloads, Course course) {
        PlacementPolicy placing = policy.create();
        RecordingFleet fleet = new RecordingFleet(machines, placing, course);
        Map<Demand, Integer> where = new LinkedHashMap<>();
        for (WorkloadSpec workload : global(workloads)) {
            for (int machine = 0; machine < machines.size(); machine++) {
                where.put(new Demand(workload.name(), machine, workload.requests()), bind(fleet, workload, machine));
            }
        }
        List<Demand> free = unbound(workloads);
        free.forEach(demand -> where.put(demand, ContainerLayout.NOWHERE));
        placing.place(free, fleet, new RandomStream(seed));
        fleet.takePlaced().forEach(placed -> where.put(placed.demand(), placed.machine()));
        List<PlacedReplica> replicas = new ArrayList<>();
        where.forEach((demand, machine) -> {
            replicas.add(new PlacedReplica(demand, machine));
            if (machine == ContainerLayout.NOWHERE) {
                fleet.pending(demand);
            }
        });
        return new ContainerLayout(machines, replicas);
    }

    @Override
    public Predicate<List<MachineSpec>> suffice(List<WorkloadSpec> workloads) {
        List<WorkloadSpec> global = global(workloads);
        List<Demand> free = unbound(workloads);
        return machines -> {
            PlacementPolicy placing = policy.create();
            RecordingFleet fleet = new RecordingFleet(machines, placing, Course.SILENT);
            for (WorkloadSpec workload : global) {
                for (int machine = 0; machine < machines.size(); machine++) {
                    if (bind(fleet, workload, machine) == ContainerLayout.NOWHERE) {
                        return false;
                    }
                }
            }
            placing.place(new ArrayList<>(free), fleet, new RandomStream(seed));
            return fleet.takePlaced().size() >= free.size();
        };
    }

    private static List<WorkloadSpec> global(List<WorkloadSpec> workloads) {
        return workloads.stream()
                .filter(workload -> workload.kind() == WorkloadSpec.Kind.GLOBAL)
                .toList();
    }

    /** Returns the replicas whose machines the policy chooses. */
    static List<Demand> unbound(List<WorkloadSpec> workloads) {
        List<Demand> demands = new ArrayList<>();
        for (WorkloadSpec workload : workloads) {
            if (workload.kind() != WorkloadSpec.Kind.GLOBAL) {
                Resources requests = workload.requests();
                for (int replica = 0; replica < workload.replicas(); replica++) {
                    demands.add(new Demand(workload.name(), replica, requests));
                }
            }
        }
        return demands;
    }

    private static int bind(RecordingFleet fleet, WorkloadSpec workload, int machine) {
        Demand demand = new Demand(workload.name(), machine, workload.requests());
        if (!fleet.fits(machine, demand.requests())) {
            return ContainerLayout.NOWHERE;
        }
        fleet.bound(demand, machine);
        return machine;
    }
}
