package dev.drydock.record;

import java.util.List;

/**
 * A quantity over the time of one trial. The record keeps it, and the page draws it.
 *
 * @param name such as {@code inFlight}
 * @param title for charts, such as {@code Requests in flight}
 * @param owner the service or workload that it is about; empty if there is none
 * @param values one for each interval, from the start of the trial, without gaps; the last interval may be shorter
 */
public record Track(
        String name, String title, Measure.Unit unit, String owner, long intervalNanos, List<Double> values) {
    /** @throws IllegalArgumentException if a component is null, a value is not finite, or the interval is not positive */
    public Track {
        if (name == null || title == null || unit == null || owner == null) {
            throw new IllegalArgumentException(
                    "the track " + name + " must have a name, a title, a unit and an owner; the owner may be empty");
        }
        if (intervalNanos <= 0) {
            throw new IllegalArgumentException(
                    "the interval of the track " + name + " must be positive, not " + intervalNanos + " ns");
        }
        for (Double value : values) {
            if (value == null || !Double.isFinite(value)) {
                throw new IllegalArgumentException("each value of the track " + name + " must be finite, not " + value
                        + "; for an interval without one, use 0 or the value before");
            }
        }
        values = List.copyOf(values);
    }
}
