package dev.drydock.scenario;

import dev.drydock.record.PlaceMeasures;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Optional;

/**
 * The places of clients that have measures of their own in some variant of a scenario.
 *
 * @param names in the order of the scenario
 */
public record MeasuredPlaces(List<String> names) {

    /** Finds the places. */
    public static MeasuredPlaces of(List<Variant> variants, Protocols protocols) {
        return new MeasuredPlaces(variants.stream()
                .flatMap(variant -> variant.scenario().trial(protocols).cluster().stream())
                .map(cluster -> cluster.clientPlaces().stream().distinct().toList())
                .filter(places -> places.size() <= PlaceMeasures.MOST_PLACES)
                .flatMap(List::stream)
                .distinct()
                .toList());
    }

    /** Returns why no trial can have the measure of a place, for the user; empty if one can, and for all other measures. */
    public Optional<String> problem(String measure) {
        return PlaceMeasures.placeOf(measure)
                .filter(place -> !names.contains(place))
                .map(place -> names.isEmpty()
                        ? measure + " needs a group with clients at 2 to " + PlaceMeasures.MOST_PLACES
                                + " places; set workload.clients.place, or use " + PlaceMeasures.plainName(measure)
                        : "no client is at '" + place + "'" + Nearest.hint(place, names));
    }
}
