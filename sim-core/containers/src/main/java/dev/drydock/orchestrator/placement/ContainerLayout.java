package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import java.util.ArrayList;
import java.util.List;

/** The machine of each container. */
public record ContainerLayout(List<MachineSpec> machines, List<PlacedReplica> replicas) {
    /** Stands for the machine of a pending container. */
    public static final int NOWHERE = -1;

    public ContainerLayout {
        machines = List.copyOf(machines);
        replicas = List.copyOf(replicas);
    }

    /**
     * One replica.
     *
     * @param machine number of the machine, or {@link #NOWHERE}
     */
    public record PlacedReplica(Demand demand, int machine) {
        public boolean isPending() {
            return machine == NOWHERE;
        }
    }

    /** Returns the number of pending replicas. */
    public int pending() {
        return (int) replicas.stream().filter(PlacedReplica::isPending).count();
    }

    /** Returns the replicas on each machine, by its number. */
    public List<List<PlacedReplica>> byMachine() {
        List<List<PlacedReplica>> all = new ArrayList<>();
        machines.forEach(machine -> all.add(new ArrayList<>()));
        replicas.stream()
                .filter(replica -> !replica.isPending())
                .forEach(replica -> all.get(replica.machine()).add(replica));
        return all;
    }

    public List<PlacedReplica> on(int machine) {
        return replicas.stream().filter(replica -> replica.machine() == machine).toList();
    }
}
