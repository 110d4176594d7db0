package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.Forms.TEXT;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.sim.machine.MachineFault;
import dev.drydock.sim.machine.MachineSelector;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.machine.RegistrySpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The keys under {@code machines}. */
final class MachineKeys {
    static final double MOST = 100_000;

    private MachineKeys() {}

    /** One of several equal machines, without its name; 0 bits per second, which means unlimited, is left out in files. */
    record Machine(
            @About(value = "Number of CPU cores.", unit = Unit.MILLICORES) @Range(min = 0)
            long cpu,

            @About(value = "Memory.", unit = Unit.BYTES) long memory,

            @About(value = "Disk space.", unit = Unit.BYTES) long disk,

            @About("Other resources, such as { nvidia.com/gpu: 2 }.") @Range(min = 0)
            Map<String, Long> others,

            @About(
                    value = "Bandwidth of the network interface, for pulling images. Default: unlimited.",
                    example = "1Gb/s",
                    unit = Unit.BITS_PER_SECOND)
            Optional<Long> bandwidth,

            @About("Work a core does per unit of time; at 0.5 it takes twice as long.") @Range(above = 0, max = 1e6)
            double speed,

            @About("Labels.") Map<String, String> labels,

            @About("Taints.") List<Taint> taints,

            @About("Region of the machine.") String region,

            @About("Zone in the region.") String zone,

            @About("Rack in the zone.") String rack,

            @About("Price per hour, in any currency.") @Range(min = 0)
            double cost) {

        public static final Machine DEFAULTS = of(MachineSpec.of("m", MachinesSpec.USUAL_CAPACITY));

        private MachineSpec named(String name) {
            return new MachineSpec(
                    name,
                    new Resources(cpu, memory, disk, new TreeMap<>(others)),
                    new TreeMap<>(labels),
                    taints,
                    region,
                    zone,
                    rack,
                    bandwidth.orElse(0L),
                    speed,
                    cost);
        }

        private static Machine of(MachineSpec spec) {
            Resources capacity = spec.capacity();
            return new Machine(
                    capacity.cpuMillis(),
                    capacity.memoryBytes(),
                    capacity.diskBytes(),
                    new LinkedHashMap<>(capacity.others()),
                    Optional.of(spec.bitsPerSecond()).filter(limit -> limit > 0),
                    spec.speed(),
                    new LinkedHashMap<>(spec.labels()),
                    spec.taints(),
                    spec.region(),
                    spec.zone(),
                    spec.rack(),
                    spec.costPerHour());
        }
    }

    private record Group(
            @About(
                    value = "Name of the machine; with count, a number is appended. Default: m and a number.",
                    example = "db")
            Optional<String> name,

            @About(value = "Number of machines in the group. Default: 1.", example = "3") @Range(min = 1, max = MOST)
            Optional<Integer> count,

            Machine machine,

            @About(
                    value = "Instead of zone: zones that the machines take in turn. Default: none.",
                    example = "[a, b, c]")
            Optional<List<String>> zones) {
        Group {
            if (zones.filter(all -> all.size() == 1 && all.getFirst().matches("[0-9]+"))
                    .isPresent()) {
                throw new IllegalArgumentException("zones must be a list of names such as [a, b, c], not the number "
                        + zones.get().getFirst());
            }
            if (zones.isPresent() && !machine.zone().isEmpty()) {
                throw new IllegalArgumentException("machines must have either zone or zones, not both");
            }
            if (zones.isPresent() && (zones.get().isEmpty() || zones.get().size() > count.orElse(1))) {
                throw new IllegalArgumentException(
                        "zones must list at least one zone, and at most one for each machine, but it lists "
                                + zones.get().size() + " and count is " + count.orElse(1));
            }
        }

        private MachineSpec numbered(int number, String named) {
            return machine.named(named)
                    .in(
                            machine.region(),
                            zones.map(all -> all.get((number - 1) % all.size())).orElse(machine.zone()),
                            machine.rack());
        }

        private void addTo(List<MachineSpec> machines) {
            if (name.isPresent() && count.isEmpty()) {
                machines.add(numbered(1, name.get()));
                return;
            }
            int before = name.isPresent() ? 0 : machines.size();
            for (int number = 1; number <= count.orElse(1); number++) {
                machines.add(numbered(number, name.orElse("m") + (before + number)));
            }
        }
    }

    /** The machines as files describe them: by number or in groups rather than one by one. */
    private record Machines(
            @About(
                    value = "Number of machines, named m1, m2 and so on. Default: 1, or the sum of groups.",
                    example = "3")
            @Range(min = 1, max = MOST)
            Optional<Integer> count,

            Machine machine,

            @About(
                    value = "Instead of zone: zones that the machines take in turn. Default: none.",
                    example = "[a, b, c]")
            Optional<List<String>> zones,

            @About(value = "Instead of count: groups of machines that differ.", byDefault = "[]")
            List<Group> groups,

            @About(value = "The registry from which machines pull images.", byDefault = "{}")
            RegistrySpec registry,

            @About(value = "Faults of machines.", byDefault = "[]")
            List<MachineFault> faults) {

        Machines {
            if (!groups.isEmpty() && (count.isPresent() || zones.isPresent() || !machine.equals(Machine.DEFAULTS))) {
                throw new IllegalArgumentException("with groups, describe the machines in each group, not beside them");
            }
        }

        private MachinesSpec spec() {
            List<MachineSpec> machines = new ArrayList<>();
            (groups.isEmpty() ? List.of(new Group(Optional.empty(), count, machine, zones)) : groups)
                    .forEach(group -> group.addTo(machines));
            boolean described =
                    count.isPresent() || zones.isPresent() || !groups.isEmpty() || !machine.equals(Machine.DEFAULTS);
            return new MachinesSpec(machines, registry, faults, described);
        }

        private static Machines of(MachinesSpec spec) {
            MachineSpec first = spec.machines().getFirst();
            Optional<List<String>> zones = Optional.of(spec.machines().stream()
                            .map(MachineSpec::zone)
                            .distinct()
                            .toList())
                    .filter(all -> all.size() > 1);
            Machines equal = new Machines(
                    Optional.of(spec.machines().size()).filter(count -> spec.isDescribed()),
                    Machine.of(zones.isPresent() ? first.in(first.region(), "", first.rack()) : first),
                    zones,
                    List.of(),
                    spec.registry(),
                    spec.faults());
            return equal.spec().equals(spec)
                    ? equal
                    : new Machines(
                            Optional.empty(),
                            Machine.DEFAULTS,
                            Optional.empty(),
                            spec.machines().stream()
                                    .map(each -> new Group(
                                            Optional.of(each.name()),
                                            Optional.empty(),
                                            Machine.of(each),
                                            Optional.empty()))
                                    .toList(),
                            spec.registry(),
                            spec.faults());
        }
    }

    /** Machines are written as one word or a list of words. */
    static final Form<MachineSelector> SELECTOR =
            new ListForm<>(TEXT, true).as(MachineSelector::new, MachineSelector::texts);

    static final Form<MachineFault> FAULT =
            new NamedForm<>("fault of machines", OptionForms.choice(MachineFault.class));

    static final Form<MachinesSpec> FORM = OptionKeys.of(Machines.class).as(Machines::spec, Machines::of);
}
