package dev.drydock.sim.network;

import dev.drydock.sim.random.Distribution;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The possible places of nodes and clients, and the latency between them. */
public sealed interface Topology {

    /**
     * Checks that a place exists.
     *
     * @throws IllegalArgumentException if it does not; the message lists the places that do
     */
    void requirePlace(Place place);

    /** Returns the one-way latency between two endpoints at these places, which may be the same. */
    Distribution oneWay(Place from, Place to);

    /** The same latency between any two places, which may have any names. */
    record Anywhere(Distribution oneWay) implements Topology {
        @Override
        public void requirePlace(Place place) {
            // Every place exists.
        }

        @Override
        public Distribution oneWay(Place from, Place to) {
            return oneWay;
        }
    }

    /**
     * Regions with a matrix of latencies. Inside a region, the latency depends on whether two endpoints share a zone
     * and a rack, which may have any names.
     *
     * @param name of the topology, for messages
     * @param regions distinct names
     * @param oneWay row = from, column = to, in the order of {@code regions}; the diagonal is not used
     * @param betweenZones one way between two zones of one region
     * @param betweenRacks one way between two racks of one zone
     * @param withinRack one way inside a rack
     * @param withinRegion one way between any two endpoints of a region, by its name; replaces the three above there
     */
    record Regions(
            String name,
            List<String> regions,
            List<List<Distribution>> oneWay,
            Distribution betweenZones,
            Distribution betweenRacks,
            Distribution withinRack,
            Map<String, Distribution> withinRegion)
            implements Topology {
        public Regions {
            regions = List.copyOf(regions);
            oneWay = oneWay.stream().map(List::copyOf).toList();
            withinRegion = Collections.unmodifiableMap(new TreeMap<>(withinRegion));
            int count = regions.size();
            if (count == 0 || regions.stream().distinct().count() != count) {
                throw new IllegalArgumentException(
                        "a topology needs at least one region, and their names must be distinct");
            }
            if (oneWay.size() != count || oneWay.stream().anyMatch(row -> row.size() != count)) {
                throw new IllegalArgumentException(
                        "the latency matrix of " + count + " regions must have " + count + " rows and columns");
            }
        }

        /** Creates regions that all have the same latencies inside. */
        public Regions(
                String name,
                List<String> regions,
                List<List<Distribution>> oneWay,
                Distribution betweenZones,
                Distribution betweenRacks,
                Distribution withinRack) {
            this(name, regions, oneWay, betweenZones, betweenRacks, withinRack, Collections.emptyMap());
        }

        @Override
        public void requirePlace(Place place) {
            if (!regions.contains(place.region())) {
                throw new IllegalArgumentException("there is no region " + place.region() + " in " + name
                        + "; its regions are " + String.join(", ", regions));
            }
        }

        @Override
        public Distribution oneWay(Place from, Place to) {
            if (!from.region().equals(to.region())) {
                return oneWay.get(regions.indexOf(from.region())).get(regions.indexOf(to.region()));
            }
            if (withinRegion.containsKey(from.region())) {
                return withinRegion.get(from.region());
            }
            if (!from.zone().equals(to.zone())) {
                return betweenZones;
            }
            return from.rack().equals(to.rack()) ? withinRack : betweenRacks;
        }
    }
}
