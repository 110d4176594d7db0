package dev.drydock.scenario.load;

import dev.drydock.record.NodeNaming;
import dev.drydock.scenario.keys.ShardKeys;
import dev.drydock.scenario.keys.WrittenGroup;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Reference;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.Topology;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the names in a scenario exist: nodes, and places of the topology. Works on the document rather than the
 * parsed scenario, so that these errors are reported together with all others; skips the check where other errors leave
 * the set of nodes or places unclear.
 */
final class References {
    private static final List<String> ROLES = List.of("leader", "follower", "any", "spare", "all", "others");

    private final Document document;
    private final List<String> nodes;
    private final Set<String> places;
    private final Optional<List<String>> regions;
    private final boolean nodesAreClear;

    private References(Document document) {
        this.document = document;
        Optional<YamlValue> group = document.root().under("nodes").flatMap(value -> value.under("group"));
        List<String> stand = group.flatMap(value -> value.under("place"))
                .map(References::texts)
                .orElse(List.of());
        places = withSurroundings(stand);
        nodes = names(WrittenGroup.count(document.root()));
        if (WrittenGroup.naming(document.root()).zero() > 0) {
            nodes.add(NodeNaming.N0);
        }
        regions = regions(document.root().under("network"));
        nodesAreClear =
                group.isPresent()
                        && group.get().entries().keySet().stream()
                                .allMatch(List.of(
                                        "protocol",
                                        "count",
                                        "place",
                                        "leader",
                                        "initialLog",
                                        "down",
                                        "spares",
                                        "learners")::contains)
                        && !document.isWrongAt("nodes.group", List.of("count", "place"));
    }

    /** Notes an error for every name that does not exist. */
    static void check(Document document) {
        References references = new References(document);
        // With shards, faults and links name machines, which only the whole scenario knows.
        boolean sharded = ShardKeys.written(document.root()).isPresent();
        document.references().stream()
                .filter(reference -> !sharded || reference.kind() == Reference.Kind.PLACE)
                .forEach(references::check);
        references.checkPlaced();
    }

    /** Requires a place for each node when the topology has regions. */
    private void checkPlaced() {
        if (regions.isPresent() && places.isEmpty() && nodesAreClear) {
            document.at("nodes.group")
                    .mistake("required key 'place' is missing: the topology has regions, so each node needs a place,"
                            + " such as place: ["
                            + String.join(", ", regions.get().stream().limit(2).toList()) + "]");
        }
    }

    private void check(Reference reference) {
        switch (reference.kind()) {
            case PLACE -> checkPlace(reference);
            case NODE -> checkNode(reference);
            case NODE_OR_PLACE -> {
                if (looksLikeNode(reference.name())) {
                    checkNode(reference);
                } else {
                    checkPlace(reference);
                }
            }
            case NODES -> {
                if (looksLikeNode(reference.name())) {
                    checkNode(reference);
                } else if (ROLES.contains(reference.name())) {
                    reference
                            .at()
                            .mistake("'" + reference.name() + "' cannot be part of a list; a list must name nodes,"
                                    + " such as [n1, n2]");
                } else if (!places.contains(reference.name())) {
                    reference.at().mistake("'" + reference.name() + "' is not a node" + hint(reference.name()));
                }
            }
        }
    }

    private void checkNode(Reference reference) {
        if (nodesAreClear && !nodes.contains(reference.name())) {
            reference.at().mistake("there is no node " + reference.name() + "; the nodes are " + range());
        }
    }

    private void checkPlace(Reference reference) {
        String region = reference.name().split("/", 2)[0];
        if (regions.isPresent() && !regions.get().contains(region)) {
            reference.at().mistake("there is no region '" + region + "'" + Nearest.hint(region, regions.get()));
        }
    }

    private String hint(String name) {
        if (name.matches("m[0-9]+") && document.root().under("machines").isPresent()) {
            return "; faults of machines belong under machines.faults";
        }
        if (name.matches("s[0-9]+") && document.root().under("services").isPresent()) {
            return "; faults of servers belong under services.NAME.servers.faults";
        }
        if (name.matches("s[0-9]+") && document.root().under("queues").isPresent()) {
            return "; faults of consumers belong under queues.NAME.consumers.faults";
        }
        List<String> known = new ArrayList<>(ROLES);
        known.addAll(places);
        return Nearest.to(name, known)
                .map(near -> "; did you mean '" + near + "'?")
                .orElse("; expected leader, follower, any, spare, all, others, " + range()
                        + (places.isEmpty() ? "" : ", or " + Nearest.oneOf(places)));
    }

    private static boolean looksLikeNode(String name) {
        return name.matches("n[0-9]+");
    }

    private String range() {
        return WrittenGroup.naming(document.root()).range(WrittenGroup.count(document.root()));
    }

    private static List<String> names(int count) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            names.add("n" + i);
        }
        return names;
    }

    private static List<String> texts(YamlValue value) {
        List<YamlValue> all = value.isList() ? value.elements() : List.of(value);
        return all.stream().flatMap(each -> each.text().stream()).toList();
    }

    /** Adds the regions and zones that contain these places. */
    private static Set<String> withSurroundings(List<String> places) {
        Set<String> names = new LinkedHashSet<>();
        for (String place : places) {
            for (int slash = place.indexOf('/'); slash > 0; slash = place.indexOf('/', slash + 1)) {
                names.add(place.substring(0, slash));
            }
            names.add(place);
        }
        return names;
    }

    /** The regions of the topology; empty when names are free, or when errors leave the topology unclear. */
    private Optional<List<String>> regions(Optional<YamlValue> network) {
        Optional<YamlValue> own = network.flatMap(value -> value.under("regions"));
        if (own.isPresent()) {
            return document.isWrongAt("network", List.of("regions")) ? Optional.empty() : Optional.of(pairs(own.get()));
        }
        return network.flatMap(value -> value.under("topology"))
                .flatMap(YamlValue::text)
                .filter(NamedTopology.names()::contains)
                .flatMap(name -> NamedTopology.of(name) instanceof Topology.Regions known
                        ? Optional.of(known.regions())
                        : Optional.empty());
    }

    private static List<String> pairs(YamlValue regions) {
        Set<String> names = new TreeSet<>();
        for (String key : List.of("roundTrip", "oneWay")) {
            regions.under(key)
                    .ifPresent(latencies ->
                            latencies.entries().keySet().forEach(pair -> names.addAll(List.of(pair.split(" ", -1)))));
        }
        return List.copyOf(names);
    }
}
