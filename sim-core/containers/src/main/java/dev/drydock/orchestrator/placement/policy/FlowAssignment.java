package dev.drydock.orchestrator.placement.policy;

import dev.drydock.orchestrator.placement.flow.FlowNetwork;
import dev.drydock.orchestrator.placement.policy.FlowPlacement.Place;
import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The network of one flow: from a source through classes and machines to a sink. */
final class FlowAssignment {
    private final Fleet fleet;
    private final int expected;
    private final List<Integer> counts = new ArrayList<>();
    /** For each class, the number of its list of places. */
    private final List<Integer> choices = new ArrayList<>();

    private final List<List<Place>> places = new ArrayList<>();
    private Resources least = Resources.NONE;

    FlowAssignment(Fleet fleet, int classes) {
        this.fleet = fleet;
        this.expected = classes;
    }

    /** Adds a list of places, which several classes may have, and returns its number. */
    int offer(List<Place> where) {
        places.add(where);
        return places.size() - 1;
    }

    /**
     * Adds a class.
     *
     * @param where number of its list of places
     */
    void add(int count, int where, Resources requests) {
        least = counts.isEmpty()
                ? new Resources(requests.cpuMillis(), requests.memoryBytes(), requests.diskBytes())
                : new Resources(
                        Math.min(least.cpuMillis(), requests.cpuMillis()),
                        Math.min(least.memoryBytes(), requests.memoryBytes()),
                        Math.min(least.diskBytes(), requests.diskBytes()));
        counts.add(count);
        choices.add(where);
    }

    /** Returns the machines of each class, in order of cost. */
    List<int[]> solve() {
        if (counts.size() != expected) {
            throw new IllegalStateException("some classes were not added");
        }
        SortedMap<Integer, Integer> nodes = new TreeMap<>();
        for (List<Place> of : places) {
            for (Place place : of) {
                nodes.putIfAbsent(place.machine(), 2 + expected + nodes.size());
            }
        }
        int source = 0;
        int sink = 1;
        FlowNetwork network = new FlowNetwork(2 + expected + nodes.size());
        List<FlowNetwork.Fan> fans = places.stream()
                .map(of -> new FlowNetwork.Fan(
                        of.stream()
                                .mapToInt(place -> nodes.get(place.machine()))
                                .toArray(),
                        of.stream().mapToLong(Place::cost).toArray()))
                .toList();
        for (int kind = 0; kind < expected; kind++) {
            network.arc(source, 2 + kind, counts.get(kind), 0);
            network.arcs(2 + kind, fans.get(choices.get(kind)));
        }
        nodes.forEach((machine, node) -> network.arc(node, sink, FlowPlacement.room(fleet, machine, least), 0));
        network.send(source, sink);
        List<int[]> machines = new ArrayList<>();
        for (int kind = 0; kind < expected; kind++) {
            List<Place> of = places.get(choices.get(kind));
            machines.add(network.flowing(2 + kind).stream()
                    .mapToInt(index -> of.get(index).machine())
                    .toArray());
        }
        return machines;
    }
}
