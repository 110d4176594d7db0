package dev.drydock.scenario;

import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.ShardMeasures;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ShardsSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The places of clients and the machines of shards that have measures of their own in some variant of a scenario.
 *
 * @param names in the order of the scenario
 */
public record MeasuredPlaces(List<String> names, List<String> machines, MeasureCatalogue measures) {

    /** Finds the places. */
    public static MeasuredPlaces of(List<Variant> variants, Protocols protocols) {
        List<ClusterSpec> groups = variants.stream()
                .flatMap(variant -> variant.scenario().trial(protocols).cluster().stream())
                .toList();
        return new MeasuredPlaces(
                measured(
                        groups.stream()
                                .map(group ->
                                        group.clientPlaces().stream().distinct().toList()),
                        PlaceMeasures.MOST_PLACES),
                measured(
                        groups.stream()
                                .flatMap(group -> group.group().shards().stream())
                                .map(ShardsSpec::names),
                        ShardMeasures.MOST_MACHINES),
                protocols.measures());
    }

    private static List<String> measured(Stream<List<String>> byVariant, int most) {
        return byVariant
                .filter(all -> all.size() <= most)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns why no trial can have the measure of a place or a machine, for the user; empty if one can, and for all other measures. */
    public Optional<String> problem(String measure) {
        return PlaceMeasures.placeOf(measure)
                .filter(place -> !names.contains(place))
                .map(place -> names.isEmpty()
                        ? measure + " needs a group with clients at 2 to " + PlaceMeasures.MOST_PLACES
                                + " places; set workload.clients.place, or use " + PlaceMeasures.plainName(measure)
                        : "no client is at '" + place + "'" + Nearest.hint(place, names))
                .or(() -> problemOfMachine(measure));
    }

    private Optional<String> problemOfMachine(String measure) {
        return ShardMeasures.machineOf(measure)
                // A plug-in or a service may have a measure of the same name.
                .filter(any -> measures.named(measure).equals(ShardMeasures.ofMachine(measure)))
                .filter(machine -> !machines.contains(machine))
                .map(machine -> machines.isEmpty()
                        ? measure + " needs nodes.group.shards on at most " + ShardMeasures.MOST_MACHINES
                                + " machines; with more, use a measure such as " + ShardMeasures.Quantity.LOAD.max()
                        : "there is no machine '" + machine + "'" + Nearest.hint(machine, machines));
    }
}
