package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.placement.MachineSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Names of the machines' zones as balancers see them. Zones with the same name in different regions are different
 * zones, and get the region as a prefix, as in {@code eu/a}.
 */
final class ZoneNames {
    private final SortedMap<String, SortedSet<String>> regions = new TreeMap<>();

    ZoneNames(List<MachineSpec> machines) {
        for (MachineSpec machine : machines) {
            regions.computeIfAbsent(machine.zone(), zone -> new TreeSet<>()).add(machine.region());
        }
    }

    /** Returns the machine's zone, or its region if it has no zone, or an empty text. */
    String of(MachineSpec machine) {
        if (regions.get(machine.zone()).size() == 1) {
            return machine.zone();
        }
        boolean both = !machine.zone().isEmpty() && !machine.region().isEmpty();
        return machine.region() + (both ? "/" : "") + machine.zone();
    }
}
