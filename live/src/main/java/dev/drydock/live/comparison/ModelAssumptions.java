package dev.drydock.live.comparison;

import dev.drydock.record.LiveRecord.Sampled;
import java.util.List;
import java.util.function.Predicate;

/**
 * The model's assumptions about what a live run measures.
 *
 * @param times as a live run would measure them; service times are those of simulated servers, and latencies of
 *     messages are without the planned delay
 * @param stretched true for measured durations that cannot be compared, such as those that a fault made longer
 */
public record ModelAssumptions(List<Sampled> times, Predicate<Sampled> stretched) {
    public ModelAssumptions {
        times = List.copyOf(times);
    }
}
