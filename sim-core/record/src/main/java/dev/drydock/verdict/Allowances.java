package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import java.util.List;

/** What a scenario accepts by one of its bounds, so that it does not count against the others. */
final class Allowances {
    private Allowances() {}

    /** Returns the bounds that say how many of the requests of a latency may be lost. */
    static List<Bound> ofLosses(List<Bound> bounds, Measure latency) {
        return bounds.stream()
                .filter(bound -> bound.coversAll() || bound.measure().owner().equals(latency.owner()))
                .filter(bound -> isOfLosses(bound.measure(), latency))
                .toList();
    }

    private static boolean isOfLosses(Measure measure, Measure latency) {
        return measure.traits().ownable() == latency.traits().ownable()
                && PlaceMeasures.placeOf(measure.name()).equals(PlaceMeasures.placeOf(latency.name()))
                && (measure.plainName().equals(latency.traits().leavesOut())
                        || measure.name().endsWith(Measures.LOST_OPERATIONS)
                        || measure.plainName().equals(Measures.ERRORS));
    }

    /** Returns true if the scenario is about overload: a bound allows it in every trial, or expects no recovery. */
    static boolean ofOverload(List<Bound> bounds) {
        return bounds.stream()
                .anyMatch(bound -> Overload.isMeasure(bound.measure())
                        ? bound.isMetBy(1)
                        : bound.measure().plainName().equals(Measures.RECOVERED) && !bound.isDemand());
    }
}
