package dev.drydock.sim.machine;

import dev.drydock.protocol.placement.MachineSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The machines of one simulation, by number. */
public final class Machines {
    private final List<MachineSpec> specs;
    private final boolean[] up;
    private final boolean[] cut;
    private final List<MachineObserver> observers = new ArrayList<>();
    private long changes;

    /** Creates machines that are all up. */
    public Machines(List<MachineSpec> specs) {
        this.specs = List.copyOf(specs);
        this.up = new boolean[specs.size()];
        this.cut = new boolean[specs.size()];
        Arrays.fill(up, true);
    }

    public int size() {
        return up.length;
    }

    public MachineSpec spec(int machine) {
        return specs.get(machine);
    }

    public List<MachineSpec> specs() {
        return specs;
    }

    /** True if the machine has power. */
    public boolean isUp(int machine) {
        return up[machine];
    }

    /** True if the machine is up and its network is not cut. */
    public boolean isReachable(int machine) {
        return up[machine] && !cut[machine];
    }

    /** Returns how often a machine has been turned off or on, or its network cut or restored. */
    public long changes() {
        return changes;
    }

    /** Adds an observer; observers are notified in the order in which they were added. */
    public void observe(MachineObserver observer) {
        observers.add(observer);
    }

    /** Turns a machine off; no effect if it is down. */
    public void crash(int machine) {
        if (up[machine]) {
            up[machine] = false;
            changes++;
            observers.forEach(observer -> observer.crashed(machine));
        }
    }

    /** Turns a machine on; no effect if it is up. */
    public void restore(int machine) {
        if (!up[machine]) {
            up[machine] = true;
            changes++;
            observers.forEach(observer -> observer.restored(machine));
        }
    }

    /** Cuts or restores a machine's network; no effect if it is already so. */
    public void cut(int machine, boolean off) {
        if (cut[machine] != off) {
            cut[machine] = off;
            changes++;
            observers.forEach(observer -> observer.cut(machine, off));
        }
    }
}
