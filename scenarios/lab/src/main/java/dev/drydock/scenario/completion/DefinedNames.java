package dev.drydock.scenario.completion;

import dev.drydock.scenario.keys.SweepForm;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.sim.network.NamedTopology;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.service.spec.CallSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The names that a file defines: nodes, places, services and their servers, machines and workloads. */
final class DefinedNames {
    private static final int MOST = 100;
    private static final int USUAL_NODES = 3;

    private final LooseNode root;

    DefinedNames(LooseNode root) {
        this.root = root;
    }

    /** Returns the names that have measures of their own: services and workloads. */
    List<String> owners() {
        List<String> owners = new ArrayList<>(servicesAndQueues());
        owners.addAll(root.under("nodes", "containers").keys());
        return owners;
    }

    private List<String> servicesAndQueues() {
        List<String> names = new ArrayList<>(root.under("services").keys());
        names.addAll(root.under("queues").keys());
        return names;
    }

    /** Returns the names that a text at this path can refer to, and the texts that other keys of this name have. */
    List<String> at(List<String> path) {
        List<String> full = path.size() > 1 && path.get(0).equals("sweep") ? swept(path) : path;
        if (full.isEmpty()) {
            return List.of();
        }
        Set<String> names = new LinkedHashSet<>(defined(full));
        addTexts(root, singular(full.get(full.size() - 1)), names);
        names.removeIf(name -> name.isEmpty() || name.indexOf(LooseYaml.CURSOR) >= 0);
        return List.copyOf(names);
    }

    /** Returns the path that a value in a sweep replaces; one below a map is below a name too. */
    private static List<String> swept(List<String> path) {
        boolean point = path.get(1).equals(SweepForm.POINTS);
        List<String> full = new ArrayList<>(KeyPath.keys(KeyPath.steps(path.get(point ? path.size() - 1 : 1))));
        if (!point) {
            full.addAll(path.subList(Math.min(3, path.size()), path.size()));
        }
        return full;
    }

    private static String singular(String key) {
        return key.endsWith("s") ? key.substring(0, key.length() - 1) : key;
    }

    private static void addTexts(LooseNode node, String key, Set<String> texts) {
        for (LooseNode.Entry entry : node.entries) {
            if (entry.colon() && singular(entry.key().text).equals(key)) {
                texts.addAll(entry.value().words());
            }
            addTexts(entry.value(), key, texts);
        }
        node.elements.forEach(element -> addTexts(element, key, texts));
    }

    private List<String> defined(List<String> path) {
        String key = path.get(path.size() - 1);
        String section = path.get(0);
        if (path.contains("faults")) {
            return switch (section) {
                case "services" -> servers(root.under("services", path.get(1), "servers"));
                case "queues" -> servers(root.under("queues", path.get(1), "consumers"));
                case "machines" -> machines();
                default -> nodesAndPlaces();
            };
        }
        return switch (key) {
            case "service" -> callees();
            case "dead-letter-exchange", "deadLetterTopic", "via", "parkIn" ->
                root.under("queues").keys();
            case "place" -> places();
            case "leader" -> nodesAndPlaces();
            case "down", "spares", "learners" -> nodes();
            case "containers", "on", "update", "scale", "rollback" ->
                root.under("nodes", "containers").keys();
            case "drain", "activate", "upgrade" -> machines();
            default -> section.equals("operator") || path.contains("links") ? nodesAndPlaces() : List.of();
        };
    }

    private List<String> callees() {
        List<String> names = servicesAndQueues();
        root.under("nodes").at("group").ifPresent(any -> names.add(CallSpec.GROUP));
        return names;
    }

    private List<String> nodesAndPlaces() {
        List<String> names =
                new ArrayList<>(root.under("nodes", "group").at("shards").isPresent() ? machines() : nodes());
        names.addAll(places());
        return names;
    }

    private List<String> nodes() {
        LooseNode group = root.under("nodes", "group");
        int places = group.under("place").words().size();
        return numbered("n", count(group, places == 0 ? USUAL_NODES : places));
    }

    /** Returns the regions of the topology, and the places that the file already names. */
    private List<String> places() {
        Set<String> places = new LinkedHashSet<>();
        for (String topology : root.under("network", "topology").words()) {
            if (NamedTopology.names().contains(topology)
                    && NamedTopology.of(topology) instanceof Topology.Regions known) {
                places.addAll(known.regions());
            }
        }
        for (String latencies : List.of("roundTrip", "oneWay")) {
            for (String pair : root.under("network", "regions", latencies).keys()) {
                places.addAll(List.of(pair.split(" ", -1)));
            }
        }
        places.addAll(root.under("nodes", "group", "place").words());
        places.addAll(root.under("workload", "clients", "place").words());
        return List.copyOf(places);
    }

    private static List<String> servers(LooseNode servers) {
        int count = 0;
        Set<String> names = new LinkedHashSet<>(List.of("all"));
        for (LooseNode group : servers.under("groups").elements) {
            count += count(group, 1);
            names.addAll(group.under("zone").words());
        }
        names.addAll(numbered("s", count(servers, Math.max(count, 1))));
        return List.copyOf(names);
    }

    private List<String> machines() {
        LooseNode machines = root.under("machines");
        Set<String> names = new LinkedHashSet<>(List.of("all"));
        int before = 0;
        for (LooseNode group : machines.under("groups").elements) {
            List<String> own = group.under("name").words();
            if (own.isEmpty()) {
                before += count(group, 1);
            } else if (group.at("count").isPresent()) {
                names.addAll(numbered(own.get(0), count(group, 1)));
            } else {
                names.add(own.get(0));
            }
            group.under("zones").words().forEach(name -> names.add("zone/" + name));
            for (String place : List.of("region", "zone", "rack")) {
                group.under(place).words().forEach(name -> names.add(place + "/" + name));
            }
        }
        names.addAll(numbered("m", count(machines, before == 0 && names.size() == 1 ? 1 : before)));
        machines.under("zones").words().forEach(name -> names.add("zone/" + name));
        return List.copyOf(names);
    }

    private static int count(LooseNode group, int usual) {
        for (String count : group.under("count").words()) {
            if (count.matches("[0-9]{1,6}")) {
                return Integer.parseInt(count);
            }
        }
        return usual;
    }

    private static List<String> numbered(String letter, int count) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= Math.min(count, MOST); i++) {
            names.add(letter + i);
        }
        return names;
    }
}
