package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How well a layout packs containers onto machines. Shares are from 0 to 1, and above 1 where containers were started
 * without enough room, as Compose does.
 *
 * @param pending replicas without a machine
 * @param machinesUsed machines with at least one replica
 * @param cpuUse reserved share of the processor capacity of the machines used
 * @param memoryUse likewise for memory
 * @param fragmentation share of free processor and memory, averaged over the machines used, that cannot be given to a
 *     container drawn at random from the requested ones (Weng, Yang, Yu, Wang, Tang, Yang and Zhang, Beware of
 *     Fragmentation, USENIX ATC 2023, section 3)
 * @param imbalance standard deviation of the machines' dominant shares: for each machine the reserved share of its most
 *     reserved resource (Ghodsi et al., Dominant Resource Fairness, NSDI 2011)
 * @param costPerHour cost of the machines used
 */
public record Packing(
        int placed,
        int pending,
        int machines,
        int machinesUsed,
        double cpuUse,
        double memoryUse,
        double fragmentation,
        double imbalance,
        double costPerHour) {

    /** Computes the figures of a layout. */
    public static Packing of(ContainerLayout layout) {
        MachineFleet fleet = new MachineFleet(layout.machines());
        Map<Resources, Integer> asked = new LinkedHashMap<>();
        int placed = 0;
        for (PlacedReplica replica : layout.replicas()) {
            Demand demand = replica.demand();
            asked.merge(demand.requests(), 1, Integer::sum);
            if (!replica.isPending()) {
                fleet.overbook(demand, replica.machine());
                placed++;
            }
        }
        int used = 0;
        double cost = 0;
        for (int machine = 0; machine < fleet.size(); machine++) {
            if (fleet.placed(machine) > 0) {
                used++;
                cost += fleet.machine(machine).costPerHour();
            }
        }
        double[] free = free(fleet);
        return new Packing(
                placed,
                layout.replicas().size() - placed,
                fleet.size(),
                used,
                1 - share(free[0], free[1], 1),
                1 - share(free[2], free[3], 1),
                fragmentation(fleet, asked),
                imbalance(fleet),
                cost);
    }

    private static double share(double part, double whole, double otherwise) {
        return whole == 0 ? otherwise : part / whole;
    }

    /** Totals over the machines used: free processor, all processor, free memory, all memory. */
    private static double[] free(MachineFleet fleet) {
        double[] sums = new double[4];
        for (int machine = 0; machine < fleet.size(); machine++) {
            if (fleet.placed(machine) > 0) {
                MachineSpec spec = fleet.machine(machine);
                sums[0] += fleet.freeCpuMillis(machine);
                sums[1] += spec.capacity().cpuMillis();
                sums[2] += fleet.freeMemoryBytes(machine);
                sums[3] += spec.capacity().memoryBytes();
            }
        }
        return sums;
    }

    private static double fragmentation(MachineFleet fleet, Map<Resources, Integer> asked) {
        double all = asked.values().stream().mapToInt(each -> each).sum();
        double[] lost = new double[2];
        for (int machine = 0; machine < fleet.size(); machine++) {
            if (fleet.placed(machine) == 0) {
                continue;
            }
            double refused = 0;
            for (Map.Entry<Resources, Integer> each : asked.entrySet()) {
                refused += fleet.fits(machine, each.getKey()) ? 0 : each.getValue() / all;
            }
            lost[0] += refused * Math.max(0, fleet.freeCpuMillis(machine));
            lost[1] += refused * Math.max(0, fleet.freeMemoryBytes(machine));
        }
        double[] free = free(fleet);
        return (lostShare(lost[0], free[0]) + lostShare(lost[1], free[2])) / 2;
    }

    private static double lostShare(double lost, double free) {
        return free <= 0 ? 0 : Math.min(1, lost / free);
    }

    private static double imbalance(MachineFleet fleet) {
        double sum = 0;
        double squares = 0;
        for (int machine = 0; machine < fleet.size(); machine++) {
            double share = dominantShare(fleet, machine);
            sum += share;
            squares += share * share;
        }
        int count = Math.max(1, fleet.size());
        double mean = sum / count;
        return Math.sqrt(Math.max(0, squares / count - mean * mean));
    }

    private static double dominantShare(MachineFleet fleet, int machine) {
        Resources capacity = fleet.machine(machine).capacity();
        return Math.max(
                1 - share((double) fleet.freeCpuMillis(machine), (double) capacity.cpuMillis(), 1),
                1 - share((double) fleet.freeMemoryBytes(machine), (double) capacity.memoryBytes(), 1));
    }
}
