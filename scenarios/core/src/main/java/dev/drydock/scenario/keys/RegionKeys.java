package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.Forms.DURATION;
import static dev.drydock.scenario.keys.TimeForms.DISTRIBUTION;
import static dev.drydock.scenario.keys.TimeForms.constant;

import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The keys under {@code network.regions}: the regions of the scenario itself. Files give latencies by pairs of regions,
 * separated by a space, and not as the matrix of {@link Topology.Regions}. {@code oneWay} applies to that direction,
 * and to the other one unless it is given too; {@code roundTrip} is halved. A pair such as {@code eu eu} is the
 * latency within that region.
 */
final class RegionKeys {
    private static final String NAME = "this scenario";
    private static final long BETWEEN_ZONES_NANOS = 1_000_000;
    private static final long INSIDE_ZONE_NANOS = 50_000;

    private RegionKeys() {}

    static final RecordForm<Topology.Regions> FORM = RecordForm.<Topology.Regions>of(
                    "regions and latencies such as { roundTrip: { eu us: 80ms } }")
            .optional(
                    "roundTrip",
                    new MapForm<>("pairs of regions", DURATION),
                    "Round-trip latency by pair of regions; half of it each way.",
                    "{ eu us: 80ms, eu asia: 160ms, us asia: 150ms }",
                    regions -> Optional.empty())
            .optional(
                    "oneWay",
                    new MapForm<>("pairs of regions", DISTRIBUTION),
                    "One-way latency by pair of regions; applies to both directions unless the other is given too.",
                    "{ eu us: 35ms..45ms, us eu: 40ms }",
                    regions -> Optional.of(printed(regions)))
            .key(
                    "betweenZones",
                    DISTRIBUTION,
                    constant(BETWEEN_ZONES_NANOS),
                    "One-way latency between two zones of a region.",
                    Topology.Regions::betweenZones)
            .key(
                    "betweenRacks",
                    DISTRIBUTION,
                    constant(INSIDE_ZONE_NANOS),
                    "One-way latency between two racks of a zone.",
                    Topology.Regions::betweenRacks)
            .key(
                    "withinRack",
                    DISTRIBUTION,
                    constant(INSIDE_ZONE_NANOS),
                    "One-way latency inside a rack.",
                    Topology.Regions::withinRack)
            .build(RegionKeys::build);

    private static Topology.Regions build(MapOf map) {
        Map<String, Distribution> latencies = new LinkedHashMap<>();
        map.<Map<String, Long>>maybe("roundTrip")
                .orElse(Map.of())
                .forEach((pair, nanos) -> both(latencies, pair, constant(nanos / 2)));
        Map<String, Distribution> oneWay =
                map.<Map<String, Distribution>>maybe("oneWay").orElse(Map.of());
        oneWay.forEach((pair, latency) -> both(latencies, pair, latency));
        latencies.putAll(oneWay);
        TreeSet<String> names = new TreeSet<>();
        latencies.keySet().forEach(pair -> names.addAll(List.of(pair.split(" ", -1))));
        if (names.isEmpty()) {
            throw new IllegalArgumentException("has no regions; add latencies such as roundTrip: { eu us: 80ms }");
        }
        List<String> regions = List.copyOf(names);
        Map<String, Distribution> within = new LinkedHashMap<>();
        for (String region : regions) {
            Optional.ofNullable(latencies.get(region + " " + region)).ifPresent(latency -> within.put(region, latency));
        }
        return new Topology.Regions(
                NAME,
                regions,
                matrix(regions, latencies),
                map.the("betweenZones"),
                map.the("betweenRacks"),
                map.the("withinRack"),
                within);
    }

    private static void both(Map<String, Distribution> latencies, String pair, Distribution latency) {
        String[] ends = pair.split(" ", -1);
        if (ends.length != 2 || pair.contains("/")) {
            throw new IllegalArgumentException("'" + pair
                    + "' is not a pair of regions: write two names with a space between them, such as eu us");
        }
        latencies.put(pair, latency);
        latencies.put(ends[1] + " " + ends[0], latency);
    }

    private static List<List<Distribution>> matrix(List<String> regions, Map<String, Distribution> latencies) {
        List<List<Distribution>> rows = new ArrayList<>();
        for (String from : regions) {
            List<Distribution> row = new ArrayList<>();
            for (String to : regions) {
                Distribution latency = from.equals(to) ? constant(0) : latencies.get(from + " " + to);
                if (latency == null) {
                    throw new IllegalArgumentException("the latency between " + from + " and " + to
                            + " is missing; the pairs name the regions " + String.join(", ", regions));
                }
                row.add(latency);
            }
            rows.add(row);
        }
        return rows;
    }

    private static Map<String, Distribution> printed(Topology.Regions regions) {
        Map<String, Distribution> pairs = new LinkedHashMap<>();
        List<String> names = regions.regions();
        for (int from = 0; from < names.size(); from++) {
            for (int to = 0; to < names.size(); to++) {
                if (from != to) {
                    pairs.put(
                            names.get(from) + " " + names.get(to),
                            regions.oneWay().get(from).get(to));
                }
            }
        }
        regions.withinRegion().forEach((region, latency) -> pairs.put(region + " " + region, latency));
        return pairs;
    }
}
