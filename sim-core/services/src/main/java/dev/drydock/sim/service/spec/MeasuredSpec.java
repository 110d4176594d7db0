package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.Optional;

/** The latency of the real service, and the load at which it was measured. It changes no trial. */
public record MeasuredSpec(
        @About(
                value =
                        "Requests from outside during the measurement. Leave it out for a service that only others call.",
                example = "40/s",
                unit = Unit.PER_SECOND)
        @Range(above = 0, max = 1e9)
        Optional<Double> rate,

        @About(value = "Mean latency.", example = "17ms") @Range(above = 0)
        Optional<Long> meanNanos,

        @About(value = "Median latency.", example = "12ms") @Range(above = 0)
        Optional<Long> p50Nanos,

        @About(value = "99th percentile of the latency.", example = "77ms") @Range(above = 0)
        Optional<Long> p99Nanos) {
    /** @throws IllegalArgumentException with a sentence for the user */
    public MeasuredSpec {
        Bounds.check(MeasuredSpec.class, rate, meanNanos, p50Nanos, p99Nanos);
        if (meanNanos.isEmpty() && p50Nanos.isEmpty() && p99Nanos.isEmpty()) {
            throw new IllegalArgumentException("a measurement must have a latency: add mean, p50 or p99");
        }
        if (p50Nanos.orElse(0L) > p99Nanos.orElse(Long.MAX_VALUE)) {
            throw new IllegalArgumentException("p99 must be at least p50: check their units");
        }
    }
}
