package dev.drydock.scenario;

import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;
import java.util.OptionalLong;

/** The times that a {@link Preset} gives to processors and disks, in microseconds; 0 for none. */
public record PresetCosts(
        double perRequest,
        double perMessage,
        double perSend,
        double perEntry,
        double perKiB,
        double perSync,
        double diskSync) {

    /** Where they were fitted. */
    public static final String MACHINE = "two cores of an Intel Xeon";

    /** Returns those of a system, as {@code benchmarks/predictions} fitted them; a sync takes its mean. */
    static PresetCosts of(Preset system) {
        return switch (system) {
            case ETCD -> new PresetCosts(29, 9.6, 9.6, 17, 2.9, 170, 920);
            case ZOOKEEPER -> new PresetCosts(270, 16, 16, 25, 11, 100, 340);
        };
    }

    /** Returns true if a scenario has a preset and no costs of its own, not even 0s, and its group is no registry. */
    public static boolean applyTo(Scenario scenario) {
        return scenario.nodes()
                        .filter(nodes -> nodes.like().isPresent()
                                && nodes.disk().instant()
                                && !nodes.cpu().hasCosts())
                        .isPresent()
                && scenario.services().stream()
                        .allMatch(service -> service.balancer().discovery().isEmpty());
    }

    /** Returns the nodes of a scenario, with the costs of their preset if these {@linkplain #applyTo apply}. */
    public static Optional<Nodes> nodesOf(Scenario scenario) {
        return scenario.nodes()
                .map(nodes -> applyTo(scenario) ? of(nodes.like().orElseThrow()).addedTo(nodes) : nodes);
    }

    private Nodes addedTo(Nodes nodes) {
        DiskSpec disk = nodes.disk();
        return new Nodes(
                nodes.group(),
                new DiskSpec(
                        Optional.empty(),
                        time(diskSync),
                        OptionalLong.empty(),
                        disk.capacityBytes(),
                        disk.blocking(),
                        disk.groupCommit()),
                new CpuSpec(
                        time(perMessage),
                        time(perRequest),
                        nodes.cpu().start(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        time(perSend),
                        time(perEntry),
                        time(perKiB),
                        time(perSync),
                        nodes.cpu().sharedMillicores()),
                nodes.clock(),
                nodes.options(),
                nodes.deployed(),
                nodes.like());
    }

    private static Optional<Distribution> time(double micros) {
        return micros == 0 ? Optional.empty() : Optional.of(Distribution.constant(Math.round(1000 * micros)));
    }
}
