package dev.drydock.sim.machine;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.placement.MachineSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The machines of one simulation, by number. */
public final class Machines {
    private final List<MachineSpec> specs;
    private final Life[] lives;
    private final List<MachineObserver> observers = new ArrayList<>();
    private long changes;

    /** Creates machines that are all up. */
    public Machines(List<MachineSpec> specs) {
        this.specs = List.copyOf(specs);
        this.lives = new Life[specs.size()];
        Arrays.setAll(lives, machine -> new Life());
    }

    public int size() {
        return lives.length;
    }

    public MachineSpec spec(int machine) {
        return specs.get(machine);
    }

    public List<MachineSpec> specs() {
        return specs;
    }

    /** True if the machine has power. */
    public boolean isUp(int machine) {
        return !lives[machine].is(Hold.DOWN);
    }

    /** True if the machine is up and its network is not cut. */
    public boolean isReachable(int machine) {
        return lives[machine].isHeard();
    }

    /** Returns the gate for the agents on a machine, until it next goes down. */
    public Boot boot(int machine) {
        return lives[machine].boot();
    }

    /** Returns how often a machine has been turned off or on, or its network cut or restored. */
    public long changes() {
        return changes;
    }

    /** Adds an observer; observers are notified in the order in which they were added. */
    public void observe(MachineObserver observer) {
        observers.add(observer);
    }

    /** Turns a machine off until it is {@linkplain #restore restored}. */
    public void crash(int machine) {
        hold(machine, Hold.DOWN, this, true);
    }

    /** Turns a machine on, whatever has turned it off; no effect if it is up. */
    public void restore(int machine) {
        if (lives[machine].clear(Hold.DOWN)) {
            report(machine, Hold.DOWN, false);
        }
    }

    /** Cuts a machine's network, or restores it whatever has cut it. */
    public void cut(int machine, boolean off) {
        if (off) {
            hold(machine, Hold.CUT_OFF, this, true);
        } else if (lives[machine].clear(Hold.CUT_OFF)) {
            report(machine, Hold.CUT_OFF, false);
        }
    }

    /** Adds or removes a reason for which a machine is down or cut off, and returns true if it was the first or the last. */
    public boolean hold(int machine, Hold hold, Object reason, boolean applies) {
        boolean changed = lives[machine].set(hold, reason, applies);
        if (changed) {
            report(machine, hold, applies);
        }
        return changed;
    }

    private void report(int machine, Hold hold, boolean applies) {
        changes++;
        for (MachineObserver observer : observers) {
            if (hold == Hold.CUT_OFF) {
                observer.cut(machine, applies);
            } else if (applies) {
                observer.crashed(machine);
            } else {
                observer.restored(machine);
            }
        }
    }
}
