package dev.drydock.sim.machine;

import dev.drydock.record.Disruption;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.random.RandomStream;
import java.util.List;

/**
 * Injects faults into machines; each specification has its own random stream, {@code machines/faults/N}. A machine hit
 * by several faults recovers when the last of them ends.
 */
public final class MachineFaults extends RecurringFaults<MachineFault, Machines> {
    private final Simulation simulation;
    private final Machines machines;
    private final int[] crashes;
    private final int[] cuts;

    /**
     * Prepares the faults.
     *
     * @param end no fault starts at this time or later, in nanoseconds
     */
    public MachineFaults(Simulation simulation, Machines machines, List<MachineFault> faults, long end) {
        super(faults, "machines", number -> simulation.stream("machines/faults/" + number), end);
        this.simulation = simulation;
        this.machines = machines;
        this.crashes = new int[machines.size()];
        this.cuts = new int[machines.size()];
    }

    /** Starts; faults due at the start of the run happen now. */
    public void start() {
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
        for (int machine : hit) {
            if (fault.kind() instanceof MachineFault.Crash) {
                if (crashes[machine]++ == 0) {
                    machines.crash(machine);
                    note(Kind.CRASHED, name(machine), "");
                }
            } else if (cuts[machine]++ == 0) {
                machines.cut(machine, true);
                note(Kind.REMARK, name(machine), "network cut");
            }
        }
        return () -> end(fault, hit);
    }

    private void end(MachineFault fault, List<Integer> hit) {
        for (int machine : hit) {
            if (fault.kind() instanceof MachineFault.Crash) {
                if (--crashes[machine] == 0) {
                    machines.restore(machine);
                    note(Kind.STARTED, name(machine), "");
                }
            } else if (--cuts[machine] == 0) {
                machines.cut(machine, false);
                note(Kind.REMARK, name(machine), "network healed");
            }
        }
    }
}
