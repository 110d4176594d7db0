package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.fault.MachineMeans;
import dev.drydock.sim.machine.MachineFaults;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;

/** Lets the replicas of shards share the fate of their machines. */
public final class ShardMachines implements MachineObserver {
    private final ClusterRun<?, ?> store;
    private final MachineMeans means;

    private ShardMachines(ClusterRun<?, ?> store) {
        this.store = store;
        this.means = store.machineMeans().orElseThrow();
    }

    /** Connects a group with shards to the machines that it was placed on, before the start. */
    public static void connect(ClusterRun<?, ?> store, Machines machines, MachineFaults faults) {
        machines.observe(new ShardMachines(store));
        store.awaitMachinesWhile(() -> faults.passing() > 0);
    }

    @Override
    public void crashed(int machine) {
        store.machineChanges(true);
        means.power(machine, false);
    }

    @Override
    public void restored(int machine) {
        store.machineChanges(false);
        means.power(machine, true);
    }

    @Override
    public void cut(int machine, boolean off) {
        store.machineChanges(off);
        means.disconnect(machine, off);
    }
}
