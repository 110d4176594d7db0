package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.cluster.SharedMachines;
import dev.drydock.sim.machine.MachineObserver;

/** Lets the replicas of shards share the fate of their machines. */
public record ShardMachines(SharedMachines shards) implements MachineObserver {
    @Override
    public void crashed(int machine) {
        shards.power(machine, false);
    }

    @Override
    public void restored(int machine) {
        shards.power(machine, true);
    }

    @Override
    public void cut(int machine, boolean off) {
        shards.disconnect(machine, off);
    }
}
