package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.KeySpec;
import java.util.List;
import java.util.Optional;

/**
 * Requests that arrive at a service from outside.
 *
 * @param priorities 0 first; all requests have priority 0 when empty
 */
public record TrafficSpec(
        @About(value = "When requests arrive.", byDefault = "{ poisson: 100/s }")
        ArrivalSpec arrivals,

        @About(
                value = "Scales the rate of the arrivals so that their work is this share of the servers' capacity."
                        + " Of a spike or a profile, that is the mean until its last point.",
                example = "90%",
                unit = Unit.LOAD)
        @Range(above = 0, max = 100)
        Optional<Double> load,

        @About(
                value = "Keys of the requests, for policies that hash them. Default: each request has its own.",
                example = "{ zipf: { count: 1000, exponent: 0.99 } }")
        Optional<KeySpec> keys,

        @About(
                value = "Share of each priority, the first served first; together 100%. Default: all are equal.",
                byDefault = "[]",
                unit = Unit.SHARE)
        List<Double> priorities) {

    /** @throws IllegalArgumentException with a sentence for the user */
    public TrafficSpec {
        priorities = List.copyOf(priorities);
        Bounds.check(TrafficSpec.class, arrivals, load, keys, priorities);
        if (arrivals instanceof ArrivalSpec.Paced) {
            throw new IllegalArgumentException(
                    "paced arrivals are only for the workload of a group; use closed or poisson");
        }
        if (keys.isPresent() && keys.get() instanceof KeySpec.Conflicts) {
            throw new IllegalArgumentException("keys of requests to services must be uniform or zipf");
        }
        if (!priorities.isEmpty()
                && Math.abs(priorities.stream().mapToDouble(Double::doubleValue).sum() - 1) > 1e-9) {
            throw new IllegalArgumentException("the shares of the priorities must sum to 100%");
        }
    }

    /** Requests that each have their own key, all of priority 0. */
    public TrafficSpec(ArrivalSpec arrivals, Optional<Double> load) {
        this(arrivals, load, Optional.empty(), List.of());
    }

    /** Returns true if the arrivals contain the work of each request. */
    public boolean containsWork() {
        return arrivals instanceof ArrivalSpec.Trace trace && !trace.workNanos().isEmpty();
    }

    /** Returns the number of clients of a closed loop; 0 in an open loop. */
    public int clients() {
        return arrivals instanceof ArrivalSpec.Closed loop ? loop.clients() : 0;
    }

    /** Returns the rate before it is scaled; empty if unknown. */
    public Optional<Double> perSecond() {
        return arrivals.meanPerSecond();
    }
}
