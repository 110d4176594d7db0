package dev.drydock.sim.machine;

import dev.drydock.engine.Life.Hold;
import dev.drydock.record.Disruption;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.RandomStream;
import java.util.BitSet;
import java.util.List;

/**
 * Injects faults into machines; each specification has its own random stream, {@code machines/faults/N}. A machine hit
 * by several faults recovers when the last of them ends.
 */
public final class MachineFaults extends RecurringFaults<MachineFault, Machines> implements MachineObserver {
    private final Simulation simulation;
    private final Machines machines;
    /** The machines whose last event in the timeline is a crash. An upgrade can delay their start. */
    private final BitSet crashed = new BitSet();

    /**
     * Prepares the faults.
     *
     * @param end no fault starts at this time or later, in nanoseconds
     */
    public MachineFaults(Simulation simulation, Machines machines, List<MachineFault> faults, long end) {
        super(faults, "machines", number -> simulation.stream("machines/faults/" + number), end);
        this.simulation = simulation;
        this.machines = machines;
    }

    /** Starts; faults due at the start of the run happen now. */
    public void start() {
        machines.observe(this);
        start(simulation, machines);
    }

    @Override
    protected List<Integer> select(MachineFault fault, RandomStream random) {
        return fault.machines().select(machines.specs(), random);
    }

    @Override
    protected String text(MachineFault fault, String who) {
        return fault.kind().text() + " " + who;
    }

    @Override
    protected Disruption disruption(MachineFault fault) {
        return Disruption.of(Disruption.Target.MACHINES, fault.kind().text(), "");
    }

    @Override
    protected String planned(MachineFault fault) {
        return "a machine's " + fault.kind().text();
    }

    @Override
    protected String name(int machine) {
        return machines.spec(machine).name();
    }

    @Override
    protected Runnable begin(MachineFault fault, List<Integer> hit, String what) {
        Object reason = new Object();
        hit.forEach(machine -> apply(fault, machine, reason, true));
        return () -> hit.forEach(machine -> apply(fault, machine, reason, false));
    }

    private void apply(MachineFault fault, int machine, Object reason, boolean begins) {
        if (fault.kind() instanceof MachineFault.Crash) {
            machines.hold(machine, Hold.DOWN, reason, begins);
            if (begins && !crashed.get(machine)) {
                crashed.set(machine);
                note(Kind.CRASHED, name(machine), "");
            }
        } else if (machines.hold(machine, Hold.CUT_OFF, reason, begins)) {
            note(Kind.REMARK, name(machine), begins ? "network cut" : "network healed");
        }
    }

    @Override
    public void restored(int machine) {
        if (crashed.get(machine)) {
            crashed.clear(machine);
            note(Kind.STARTED, name(machine), "");
        }
    }
}
