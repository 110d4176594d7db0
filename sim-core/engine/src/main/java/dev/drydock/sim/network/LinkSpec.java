package dev.drydock.sim.network;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Properties of some links in one direction. Where several match a link, the last one that sets a property wins. The
 * bandwidth is that of the link itself, shared by everything that travels on it in this direction.
 */
public record LinkSpec(
        @About(value = "The sender: a node, or a place for every node and client there.", example = "n1")
        String from,

        @About(value = "The receiver; the other direction is another link.", example = "n2")
        String to,

        @About(value = "One-way latency, including jitter.", key = "latency", example = "100ms")
        Optional<Distribution> oneWay,

        @About(value = "Share of messages lost.", example = "1%", unit = Unit.SHARE)
        OptionalDouble loss,

        @About(
                value = "Bandwidth of this link in this direction.",
                key = "bandwidth",
                example = "10Mb/s",
                unit = Unit.BITS_PER_SECOND)
        @Range(min = 1)
        OptionalLong bitsPerSecond) {
    public LinkSpec {
        Bounds.check(LinkSpec.class, from, to, oneWay, loss, bitsPerSecond);
    }
}
