package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds how many machines a scheduler needs so that no replica is pending. Machines are taken in order; additional ones
 * are copies of the last.
 */
public final class MachinesNeeded {
    /**
     * Up to this many steps every number is tried. Beyond, a binary search is used, although more machines may
     * occasionally fit less.
     */
    private static final int STEPS = 64;
    /** Limit on replicas placed in all steps together, so large deployments get fewer steps. */
    private static final int REPLICAS = 20_000;

    private MachinesNeeded() {}

    /**
     * Returns the smallest number of machines, from {@code least} on, on which everything is placed.
     *
     * @param suffice as from {@link Scheduler#suffice}
     * @return empty if even {@code most} are not enough
     */
    public static OptionalInt of(
            Predicate<List<MachineSpec>> suffice,
            List<MachineSpec> machines,
            List<WorkloadSpec> workloads,
            int least,
            int most) {
        int low = Math.max(least, lowerBound(machines, workloads));
        int steps = steps(workloads, machines.size());
        for (int count = low; count <= Math.min(most, low + steps); count++) {
            if (suffice.test(first(machines, count))) {
                return OptionalInt.of(count);
            }
        }
        int not = Math.min(most, low + steps);
        int enough = most;
        // Placing many replicas on many machines is slow, so the given number is tried first.
        if (steps < STEPS && not < machines.size() && machines.size() < most) {
            if (suffice.test(machines)) {
                enough = machines.size();
            } else {
                not = machines.size();
            }
        }
        if (not == most || (enough == most && !suffice.test(first(machines, most)))) {
            return OptionalInt.empty();
        }
        while (enough - not > 1) {
            int middle = (enough + not) >>> 1;
            if (suffice.test(first(machines, middle))) {
                enough = middle;
            } else {
                not = middle;
            }
        }
        return OptionalInt.of(enough);
    }

    /** Single steps also end once every replica can have an added machine of its own. */
    private static int steps(List<WorkloadSpec> workloads, int machines) {
        long replicas = workloads.stream().mapToLong(WorkloadSpec::replicas).sum();
        return (int) Math.min(Math.min(STEPS, machines + replicas), REPLICAS / Math.max(1, replicas));
    }

    /** Returns the first machines, followed by copies of the last if there are fewer. */
    public static List<MachineSpec> first(List<MachineSpec> machines, int count) {
        List<MachineSpec> first = new ArrayList<>(machines.subList(0, Math.min(count, machines.size())));
        MachineSpec last = machines.get(machines.size() - 1);
        for (int i = machines.size(); i < count; i++) {
            first.add(last.named(last.name() + "+" + (i + 1 - machines.size())));
        }
        return first;
    }

    /**
     * Lower bound for these workloads. What global workloads need on every machine is subtracted from every machine
     * first.
     */
    public static int lowerBound(List<MachineSpec> machines, List<WorkloadSpec> workloads) {
        Resources everywhere = Resources.NONE;
        for (WorkloadSpec workload : workloads) {
            if (workload.kind() == WorkloadSpec.Kind.GLOBAL) {
                everywhere = everywhere.plus(workload.requests());
            }
        }
        Resources taken = everywhere;
        return LowerBound.machines(
                PolicyScheduler.unbound(workloads),
                machines.stream()
                        .map(machine -> MachineSpec.of(machine.name(), without(machine.capacity(), taken)))
                        .toList());
    }

    private static Resources without(Resources all, Resources taken) {
        SortedMap<String, Long> others = new TreeMap<>(all.others());
        taken.others()
                .forEach((name, amount) -> others.computeIfPresent(name, (any, has) -> Math.max(0, has - amount)));
        return new Resources(
                Math.max(0, all.cpuMillis() - taken.cpuMillis()),
                Math.max(0, all.memoryBytes() - taken.memoryBytes()),
                Math.max(0, all.diskBytes() - taken.diskBytes()),
                others);
    }
}
