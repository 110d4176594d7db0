package dev.drydock.scenario.keys;

import static dev.drydock.scenario.keys.TimeForms.DISTRIBUTION;

import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys under {@code network}. {@link NetworkSpec} defines all but those of its topology. */
final class NetworkKeys {
    private static final List<String> WAYS = List.of("topology", "latency", "regions");

    private NetworkKeys() {}

    /** The ends of a link are names that must exist. */
    static final RecordForm<LinkSpec> LINK =
            OptionKeys.of(LinkSpec.class).with("from", NameForms.END).with("to", NameForms.END);

    /** A topology has three keys of which a file uses one. */
    static final RecordForm<Topology> TOPOLOGY = RecordForm.<Topology>of("a topology")
            .optional(
                    "topology",
                    Forms.word("topology", NamedTopology.names()),
                    "A topology by name: `drydock list topologies`. Default: lan.",
                    "lan",
                    NetworkKeys::nameOf)
            .optional(
                    "latency",
                    DISTRIBUTION,
                    "Instead of a topology: one-way latency between any two places.",
                    "30ms..40ms",
                    NetworkKeys::latencyOf)
            .optional(
                    "regions",
                    RegionKeys.FORM,
                    "Instead of a topology: your own regions and the latencies between them.",
                    "{ roundTrip: { eu us: 80ms } }",
                    NetworkKeys::regionsOf)
            .build(NetworkKeys::topology);

    static final RecordForm<NetworkSpec> FORM = OptionKeys.of(NetworkSpec.class);

    /** Returns the defaults that a scenario's {@code nodes.like} gives to its network: real systems use TCP. */
    static Map<String, ?> preset(YamlValue scenario) {
        boolean unordered = scenario.under("network")
                .flatMap(network -> network.under("ordered"))
                .flatMap(YamlValue::text)
                .filter("false"::equalsIgnoreCase)
                .isPresent();
        return !unordered
                        && scenario.under("nodes")
                                .flatMap(nodes -> nodes.under("like"))
                                .isPresent()
                ? Map.of("network", Map.of("connections", true))
                : Map.of();
    }

    private static Topology topology(MapOf map) {
        List<String> given =
                WAYS.stream().filter(way -> map.maybe(way).isPresent()).toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException(
                    "has both " + given.get(0) + " and " + given.get(1) + ", which exclude each other; remove one");
        }
        Optional<Topology> free = map.<Distribution>maybe("latency").map(Topology.Anywhere::new);
        Optional<Topology> named = map.<String>maybe("topology").map(NamedTopology::of);
        Optional<Topology> own = map.<Topology.Regions>maybe("regions").map(regions -> regions);
        return free.or(() -> named).or(() -> own).orElse(NetworkSpec.DEFAULT.topology());
    }

    private static Optional<String> nameOf(Topology topology) {
        return NamedTopology.names().stream()
                .filter(name -> NamedTopology.of(name).equals(topology))
                .findFirst();
    }

    private static Optional<Distribution> latencyOf(Topology topology) {
        return nameOf(topology).isEmpty() && topology instanceof Topology.Anywhere anywhere
                ? Optional.of(anywhere.oneWay())
                : Optional.empty();
    }

    private static Optional<Topology.Regions> regionsOf(Topology topology) {
        return nameOf(topology).isEmpty() && topology instanceof Topology.Regions regions
                ? Optional.of(regions)
                : Optional.empty();
    }
}
