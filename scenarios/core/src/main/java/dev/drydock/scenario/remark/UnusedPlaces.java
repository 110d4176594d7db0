package dev.drydock.scenario.remark;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Reference;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Finds links and latencies between places at which nothing is, and places that change no latency. */
final class UnusedPlaces implements RemarkRule {

    /**
     * A node, a machine with shards, or a client.
     *
     * @param node its name; empty for a client
     * @param named accepts further names that mean it
     */
    private record End(String node, Place place, Predicate<String> named) {
        End(String node, Place place) {
            this(node, place, name -> false);
        }

        boolean isAt(String name) {
            return node.equals(name) || named.test(name) || place.isIn(Place.parse(name));
        }
    }

    @Override
    public void check(VariantView view) {
        view.trial().cluster().ifPresent(cluster -> {
            List<End> ends = ends(view, cluster);
            for (int i = 0; i < cluster.network().links().size(); i++) {
                link(view, "network.links[" + i + "]", cluster.network().links().get(i), ends);
            }
            if (cluster.network().topology() instanceof Topology.Regions regions) {
                regions(view, ends, regions.withinRegion().keySet());
                replacedRoundTrips(view, regions);
            } else {
                places(view, ends);
            }
        });
    }

    private static List<End> ends(VariantView view, ClusterSpec cluster) {
        List<End> ends = new ArrayList<>();
        List<Place> places = cluster.group().sites();
        cluster.group()
                .shards()
                .ifPresentOrElse(
                        shards -> shards.machines()
                                .forEach(each -> ends.add(new End(each.name(), each.place(), each::answersTo))),
                        () -> places.forEach(place -> ends.add(new End("n" + (ends.size() + 1), place))));
        List<Place> clients = new ArrayList<>(cluster.clientSites());
        if (!cluster.operator().isEmpty()) {
            clients.add(places.getFirst());
        }
        if (GroupNeeds.isRegistry(view)) {
            clients.addAll(places);
        }
        clients.forEach(place -> ends.add(new End(
                "",
                place,
                name -> cluster.group().shards().isPresent()
                        && (name.equals("zone/" + place.zone()) || name.equals("region/" + place.region())))));
        return ends;
    }

    /** True if messages travel between any two ends that satisfy the condition. */
    private static boolean anyWay(List<End> ends, BiPredicate<End, End> condition) {
        return ends.stream()
                .anyMatch(from ->
                        ends.stream().anyMatch(to -> !from.node().equals(to.node()) && condition.test(from, to)));
    }

    private static void link(VariantView view, String key, LinkSpec link, List<End> ends) {
        if (view.scenario().network().topology() instanceof Topology.Anywhere) {
            requireEnd(view, key + ".from", link.from(), ends);
            requireEnd(view, key + ".to", link.to(), ends);
        }
        if (!anyWay(ends, (from, to) -> from.isAt(link.from()) && to.isAt(link.to()))) {
            view.remark(
                    key,
                    "no message travels from " + link.from() + " to " + link.to(),
                    "name two different nodes, or places of nodes or clients");
        } else if (link.oneWay().isEmpty()
                && link.loss().isEmpty()
                && link.bitsPerSecond().isEmpty()) {
            view.remark(key, "it sets no property of the link", "add latency, loss or bandwidth");
        }
    }

    /** Without regions, the only places that exist are those of nodes and clients. */
    private static void requireEnd(VariantView view, String key, String name, List<End> ends) {
        if (ends.stream().anyMatch(end -> end.isAt(name))) {
            return;
        }
        Set<String> known = new TreeSet<>();
        boolean sharded = ShardNeeds.sharded(view).isPresent();
        for (End end : ends) {
            if (sharded && !end.node().isEmpty()) {
                known.add(end.node());
            }
            known.add(end.place().region());
            known.add(end.place().toString());
        }
        view.refuse(
                key,
                "no node or client is at '" + name + "'"
                        + (sharded || view.isSet("nodes.group.place") || view.isSet("workload.clients.place")
                                ? Nearest.hint(name, known)
                                : "; name a node such as n1, or give the nodes places in nodes.group.place"));
    }

    /** A measured matrix has each pair twice, and only the last of the two counts. */
    private static void replacedRoundTrips(VariantView view, Topology.Regions regions) {
        List<String> names = regions.regions();
        for (int from = 0; from < names.size(); from++) {
            for (int to = 0; to < names.size(); to++) {
                String key = "network.regions.roundTrip." + names.get(from) + " " + names.get(to);
                Distribution used = regions.oneWay().get(from).get(to);
                boolean isReplaced = from != to
                        && view.text(key)
                                .map(Quantity.DURATION::parse)
                                .filter(nanos -> Math.round(used.mean()) != nanos / 2)
                                .isPresent();
                if (isReplaced) {
                    view.remarkOnDropped(
                            key,
                            "another entry for these two regions replaces it",
                            "give each pair once, or both directions under oneWay");
                }
            }
        }
    }

    private static void regions(VariantView view, List<End> ends, Set<String> diagonal) {
        BiPredicate<End, End> sameRegion =
                (from, to) -> from.place().region().equals(to.place().region());
        BiPredicate<End, End> sameZone = sameRegion.and(
                (from, to) -> from.place().zone().equals(to.place().zone()));
        BiPredicate<End, End> sameRack = (from, to) -> from.place().equals(to.place());
        List<End> others = ends.stream()
                .filter(end -> !diagonal.contains(end.place().region()))
                .toList();
        record Inside(String key, String where, BiPredicate<End, End> way) {}
        for (Inside each : List.of(
                new Inside("betweenZones", "between two zones of a region", sameRegion.and(sameZone.negate())),
                new Inside("betweenRacks", "between two racks of a zone", sameZone.and(sameRack.negate())),
                new Inside("withinRack", "inside a rack", sameRack))) {
            String key = "network.regions." + each.key();
            if (!anyWay(ends, each.way())) {
                view.remark(
                        key,
                        "no message travels " + each.where(),
                        (ShardNeeds.sharded(view).isPresent()
                                        ? "give the machines zones and racks"
                                        : "write places as region/zone/rack in nodes.group.place")
                                + ", or remove the key");
            } else if (!anyWay(others, each.way())) {
                view.remark(
                        key,
                        "the latency from a region to itself also applies " + each.where(),
                        "remove the pairs that name a region twice, or remove the key");
            }
        }
    }

    private static void places(VariantView view, List<End> ends) {
        boolean named = view.references().stream()
                .filter(each -> each.kind() == Reference.Kind.NODE_OR_PLACE || each.kind() == Reference.Kind.NODES)
                .anyMatch(each -> !each.name().matches("[mn][0-9]+"));
        if (named || ends.stream().map(End::place).distinct().count() == 1) {
            return;
        }
        String what = "changes no latency: the network has no regions, so all places are equally far apart";
        String change = "set network.regions, or a network.topology with regions";
        view.remark(new Remark("nodes.group.place", what, change));
        ShardNeeds.sharded(view)
                .flatMap(any -> view.matching("machines.groups[].region").stream()
                        .skip(1)
                        .findFirst())
                .ifPresent(key -> view.remark(new Remark(key, what, change)));
        view.remark(new Remark("workload.clients.place", what, change));
    }
}
