package dev.drydock.record;

import java.util.List;

/**
 * A quantity over the time of one trial. Reports draw every track.
 *
 * @param name such as {@code inFlight}
 * @param title for charts, such as {@code Requests in flight}
 * @param owner the service or workload that it is about; empty if there is none
 * @param values one for each interval, from the start of the trial; the last interval may be shorter
 */
public record Track(
        String name, String title, Measure.Unit unit, String owner, long intervalNanos, List<Double> values) {
    public Track {
        values = List.copyOf(values);
    }
}
