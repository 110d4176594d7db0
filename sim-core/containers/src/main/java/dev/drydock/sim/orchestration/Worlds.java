package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.machine.RegistrySpec;
import java.util.List;

/** Assembles the environment of an orchestrator that runs outside a trial. */
public final class Worlds {
    private Worlds() {}

    /** Returns one with an engine on each of these machines; their faults are not scheduled. */
    public static World of(Simulation simulation, MachinesSpec spec, Cgroups cgroups, Course course) {
        Machines machines = new Machines(spec.machines());
        return new World(simulation, machines, new Docker(simulation, machines, spec.registry(), cgroups), course);
    }

    /** Returns one for placements, in which the registry is never the limit. */
    public static World of(Simulation simulation, List<MachineSpec> specs, Course course) {
        Machines machines = new Machines(specs);
        return new World(simulation, machines, new Docker(simulation, machines, RegistrySpec.UNLIMITED), course);
    }
}
