package dev.drydock.sim.cluster;

/** Applies faults of machines that come from outside the group, such as from an orchestrator, to the shards on them. */
public final class SharedMachines {
    private final Store<?, ?> store;

    SharedMachines(Store<?, ?> store) {
        this.store = store;
    }

    /** Restores or crashes a machine. */
    public void power(int machine, boolean on) {
        note(!on);
        store.shards.means.power(machine, on);
    }

    /** Cuts a machine off, or connects it again. */
    public void disconnect(int machine, boolean off) {
        note(off);
        store.shards.means.disconnect(machine, off);
    }

    private void note(boolean fails) {
        store.disturbed();
        if (fails) {
            store.recorder.disturbed();
        }
    }
}
