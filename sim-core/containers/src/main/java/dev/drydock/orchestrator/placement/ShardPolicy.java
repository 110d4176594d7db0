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
 */
public record ShardPolicy(PlacementSpec<?> policy, List<MachineSpec> machines) implements ReplicaPlacement.Policy {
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
                    throw wrong(demand, "chose " + machine(machine).name() + ", which is not open");
                }
                super.place(demand, machine);
                taken.add(machine);
            }
        };
        return (shard, replica, allowed) -> {
            for (int machine = 0; machine < allowed.length; machine++) {
                if (fleet.isOpen(machine) != allowed[machine]) {
                    fleet.open(machine, allowed[machine]);
                    placing.changed(machine);
                }
            }
            Demand demand = new Demand("shard " + (shard + 1), replica, requests);
            taken.clear();
            placing.place(new ArrayList<>(List.of(demand)), fleet, random);
            if (taken.size() != 1) {
                throw wrong(demand, "chose " + taken.size() + " machines");
            }
            return taken.getFirst();
        };
    }

    private InputException wrong(Demand demand, String what) {
        return new InputException("the placement policy " + policy.name()
                + " must put each replica on one open machine, but for one of " + demand.group() + " it " + what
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
