package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Traits;
import java.util.List;

/** What a scenario accepts by one of its bounds, so that it does not count against the others. */
final class Allowances {
    private Allowances() {}

    /** Returns true if the bounds say how many of the requests of a latency may be lost. */
    static boolean ofLosses(List<Bound> bounds, Measure latency) {
        return bounds.stream()
                .filter(bound -> bound.coversAll() || bound.measure().owner().equals(latency.owner()))
                .map(Bound::measure)
                .filter(other -> other.traits().ownable() == latency.traits().ownable())
                .filter(other -> PlaceMeasures.placeOf(other.name()).equals(PlaceMeasures.placeOf(latency.name())))
                .anyMatch(
                        other -> other.is(Traits.Kind.LOSS) || other.plainName().equals(Measures.ERRORS));
    }

    /** Returns true if the scenario is about overload, because one of its bounds allows it in every trial. */
    static boolean ofOverload(List<Bound> bounds) {
        return bounds.stream().anyMatch(bound -> Overload.isMeasure(bound.measure()) && bound.isMetBy(1));
    }
}
