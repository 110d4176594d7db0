package dev.drydock.sim.machine;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import java.util.List;
import java.util.TreeSet;

/**
 * The machines of a run.
 *
 * @param machines at least one, with distinct names
 * @param registry from which they pull images
 * @param isDescribed false if a scenario has only a registry or faults, so that Nodes in its manifests are the machines
 */
public record MachinesSpec(
        List<MachineSpec> machines, RegistrySpec registry, List<MachineFault> faults, boolean isDescribed) {
    /** What a machine has unless a scenario says otherwise. */
    public static final Resources USUAL_CAPACITY = new Resources(4_000, 16L << 30, 100L << 30);

    /** @throws IllegalArgumentException with a sentence for the user */
    public MachinesSpec {
        machines = List.copyOf(machines);
        faults = List.copyOf(faults);
        if (machines.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one machine");
        }
        TreeSet<String> names = new TreeSet<>();
        for (MachineSpec machine : machines) {
            if (!names.add(machine.name())) {
                throw new IllegalArgumentException("two machines have the name '" + machine.name() + "'");
            }
        }
        if (isDescribed) {
            for (MachineFault fault : faults) {
                fault.machines().requireIn(machines);
            }
        }
    }

    public MachinesSpec(List<MachineSpec> machines, RegistrySpec registry, List<MachineFault> faults) {
        this(machines, registry, faults, true);
    }

    /**
     * Returns the same registry and faults for other machines.
     *
     * @throws IllegalArgumentException if a fault selects none of them
     */
    public MachinesSpec with(List<MachineSpec> others) {
        return new MachinesSpec(others, registry, faults);
    }

    /** These machines, without faults and with an unlimited registry. */
    public static MachinesSpec of(List<MachineSpec> machines) {
        return new MachinesSpec(machines, RegistrySpec.UNLIMITED, List.of());
    }
}
