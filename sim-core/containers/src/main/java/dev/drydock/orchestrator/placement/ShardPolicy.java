package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.cluster.ReplicaPlacement;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Lets a placement policy choose the machines of shards. It gets one replica at a time, with the machines closed that the
 * replica may not take. A replica requests so little that the smallest machine can hold one of every shard.
 *
 * <p>Only the shard in hand counts as a group, because some policies take time for every group that they have seen.
 */
public record ShardPolicy(PlacementSpec<?> policy, List<MachineSpec> machines) implements ReplicaPlacement.Policy {
    private static final String GROUP = "shard";

    public ShardPolicy {
        machines = List.copyOf(machines);
    }

    @Override
    public ReplicaPlacement.Chooser begin(int shards, RandomStream random) {
        PlacementPolicy placing = policy.create();
        Resources requests = new Resources(
                least(Resources::cpuMillis) / shards,
                least(Resources::memoryBytes) / shards,
                least(Resources::diskBytes) / shards);
        List<Integer> taken = new ArrayList<>();
        MachineFleet fleet = new MachineFleet(machines) {
            @Override
            public void place(Demand demand, int machine) {
                if (!isOpen(machine)) {
                    throw wrong("chose " + machine(machine).name() + ", which is not open");
                }
                super.place(demand, machine);
                taken.add(machine);
            }

            @Override
            public int placedOf(int machine, String group) {
                return taken.contains(machine) ? 1 : 0;
            }

            @Override
            public boolean hasReplicas(String group) {
                return !taken.isEmpty();
            }
        };
        return (replica, allowed) -> {
            while (taken.size() > replica) {
                placing.changed(taken.removeLast());
            }
            for (int machine = 0; machine < allowed.length; machine++) {
                if (fleet.isOpen(machine) != allowed[machine]) {
                    fleet.open(machine, allowed[machine]);
                    placing.changed(machine);
                }
            }
            Demand demand = new Demand(GROUP, replica, requests);
            placing.place(new ArrayList<>(List.of(demand)), fleet, random);
            if (taken.size() != replica + 1) {
                throw wrong("chose " + (taken.size() - replica) + " machines");
            }
            return taken.getLast();
        };
    }

    private InputException wrong(String what) {
        return new InputException("the placement policy " + policy.name()
                + " must put each replica on one open machine, but it " + what
                + "; change nodes.group.shards.placement");
    }

    private long least(ToLongFunction<Resources> amount) {
        return machines.stream()
                .map(MachineSpec::capacity)
                .mapToLong(amount)
                .min()
                .orElseThrow();
    }
}
