package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What fails with each machine, rack, zone and region of a layout; the worst first. */
public final class BlastRadius {
    private BlastRadius() {}

    /**
     * What is lost when a domain fails.
     *
     * @param cpuShare share of the processor capacity of all machines
     * @param lost number of lost replicas by workload
     * @param down workloads that have no replica left
     * @param quorumLost the workloads of groups without a majority
     * @param unplaceable lost replicas that do not fit on the remaining machines any more;
     *     replicas of global workloads are not counted, because they are not placed elsewhere
     */
    public record Loss(
            Domain domain,
            double cpuShare,
            double memoryShare,
            SortedMap<String, Integer> lost,
            List<String> down,
            List<String> quorumLost,
            int unplaceable) {

        /** Returns the number of lost replicas. */
        public int replicas() {
            return lost.values().stream().mapToInt(each -> each).sum();
        }
    }

    /**
     * True if the workload is a group that needs a majority: stateful, with an odd number of replicas, at least three.
     */
    public static boolean isGroup(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.STATEFUL
                && workload.replicas() >= 3
                && workload.replicas() % 2 == 1;
    }

    /**
     * Returns what is lost with each domain.
     *
     * @param groups the workloads of each group, besides those recognised by {@link #isGroup}
     * @param room of the orchestrator; without one, only resources count, first fit decreasing
     */
    public static List<Loss> of(
            ContainerLayout layout,
            List<WorkloadSpec> workloads,
            Collection<List<String>> groups,
            Optional<UpdateRoom> room) {
        List<Loss> losses = new ArrayList<>();
        for (Domain domain : Domain.of(layout.machines())) {
            int unplaceable = room.isPresent()
                    ? room.get().unplaceable(domain.machines())
                    : unplaceable(domain, layout, workloads);
            losses.add(loss(domain, layout, workloads, groups, unplaceable));
        }
        losses.sort(Comparator.comparingInt((Loss loss) -> -loss.quorumLost().size())
                .thenComparingInt(loss -> -loss.down().size())
                .thenComparingInt(loss -> -loss.unplaceable())
                .thenComparingInt(loss -> -loss.replicas())
                .thenComparingDouble(loss -> -loss.cpuShare()));
        return losses;
    }

    private static Loss loss(
            Domain domain,
            ContainerLayout layout,
            List<WorkloadSpec> workloads,
            Collection<List<String>> groups,
            int unplaceable) {
        SortedMap<String, Integer> lost = new TreeMap<>();
        SortedMap<String, Integer> running = new TreeMap<>();
        for (PlacedReplica replica : layout.replicas()) {
            if (!replica.isPending()) {
                running.merge(replica.demand().group(), 1, Integer::sum);
                if (domain.machines().contains(replica.machine())) {
                    lost.merge(replica.demand().group(), 1, Integer::sum);
                }
            }
        }
        Map<String, Integer> wanted = new TreeMap<>();
        workloads.forEach(each -> wanted.put(each.name(), each.replicas()));
        List<String> down = new ArrayList<>();
        List<String> quorumLost = new ArrayList<>();
        for (WorkloadSpec workload : workloads) {
            int gone = lost.getOrDefault(workload.name(), 0);
            int left = running.getOrDefault(workload.name(), 0) - gone;
            if (gone > 0 && left == 0) {
                down.add(workload.name());
            }
            List<String> group = groups.stream()
                    .filter(each -> each.contains(workload.name()))
                    .findFirst()
                    .orElse(isGroup(workload) ? List.of(workload.name()) : List.of());
            if (losesMajority(sum(group, wanted), sum(group, running), sum(group, lost))) {
                quorumLost.add(workload.name());
            }
        }
        double[] shares = shares(domain, layout);
        return new Loss(domain, shares[0], shares[1], lost, down, quorumLost, unplaceable);
    }

    private static int sum(List<String> group, Map<String, Integer> replicas) {
        return group.stream().mapToInt(name -> replicas.getOrDefault(name, 0)).sum();
    }

    /** Returns true if the running members of a group are a majority, but are none without those that are gone. */
    public static boolean losesMajority(int members, int running, int gone) {
        return 2 * running > members && 2 * (running - gone) <= members;
    }

    private static double[] shares(Domain domain, ContainerLayout layout) {
        Resources all = Resources.NONE;
        Resources gone = Resources.NONE;
        for (int machine = 0; machine < layout.machines().size(); machine++) {
            Resources capacity = layout.machines().get(machine).capacity();
            all = all.plus(capacity);
            gone = domain.machines().contains(machine) ? gone.plus(capacity) : gone;
        }
        return new double[] {
            (double) gone.cpuMillis() / Math.max(1, all.cpuMillis()),
            (double) gone.memoryBytes() / Math.max(1, all.memoryBytes())
        };
    }

    private static int unplaceable(Domain domain, ContainerLayout layout, List<WorkloadSpec> workloads) {
        Map<String, WorkloadSpec> byName = new TreeMap<>();
        workloads.forEach(workload -> byName.put(workload.name(), workload));
        MachineFleet fleet = new MachineFleet(layout.machines());
        domain.machines().forEach(machine -> fleet.open(machine, false));
        List<PlacedReplica> toPlace = new ArrayList<>();
        for (PlacedReplica replica : layout.replicas()) {
            if (replica.isPending()) {
                continue;
            }
            if (!domain.machines().contains(replica.machine())) {
                fleet.overbook(replica.demand(), replica.machine());
            } else if (byName.get(replica.demand().group()).kind() != WorkloadSpec.Kind.GLOBAL) {
                toPlace.add(replica);
            }
        }
        toPlace.sort(Comparator.comparingLong(
                (PlacedReplica replica) -> -replica.demand().requests().memoryBytes()));
        int unplaceable = 0;
        for (PlacedReplica replica : toPlace) {
            int machine = 0;
            while (machine < fleet.size()
                    && !fleet.fits(machine, replica.demand().requests())) {
                machine++;
            }
            if (machine == fleet.size()) {
                unplaceable++;
            } else {
                fleet.place(replica.demand(), machine);
            }
        }
        return unplaceable;
    }
}
