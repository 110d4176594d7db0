package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;

/**
 * Cost and reliability of probes. They are answered at once, as a server's handler of probes does not wait in the queue that it
 * reports; only their work queues.
 */
public record ProbeSpec(
        @About(
                value = "One-way delay of a probe and of its answer. Default: that between balancer and server.",
                example = "1ms")
        Optional<Distribution> latency,

        @About(value = "Share of the probes that are never answered.", byDefault = "0%", unit = Unit.SHARE)
        double loss,

        @About(value = "How long a core of speed 1 works on a probe.", byDefault = "0s") @Range(min = 0)
        long costNanos) {
    /** Probes that cost nothing and are never lost. */
    public static final ProbeSpec FREE = new ProbeSpec(Optional.empty(), 0, 0);

    public ProbeSpec {
        Bounds.check(ProbeSpec.class, latency, loss, costNanos);
    }
}
