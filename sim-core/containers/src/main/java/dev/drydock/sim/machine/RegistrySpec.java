package dev.drydock.sim.machine;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.Optional;

/** The registry from which machines pull images. Layers of an image are unpacked one after the other, from the lowest. */
public record RegistrySpec(
        @About(
                value = "Bandwidth of the registry, shared by all machines that pull. Default: unlimited.",
                key = "bandwidth",
                example = "1Gb/s",
                unit = Unit.BITS_PER_SECOND)
        @Range(min = 0)
        Optional<Long> bitsPerSecond,

        @About(
                value = "How fast a machine unpacks pulled layers, in compressed bytes. Default: in no time.",
                key = "extract",
                example = "100MB/s",
                unit = Unit.BYTES_PER_SECOND)
        @Range(min = 0)
        Optional<Long> extractBytesPerSecond) {
    public static final RegistrySpec UNLIMITED = new RegistrySpec(Optional.empty(), Optional.empty());

    /** @throws IllegalArgumentException with a sentence for the user */
    public RegistrySpec {
        Bounds.check(RegistrySpec.class, bitsPerSecond, extractBytesPerSecond);
        bitsPerSecond = bitsPerSecond.filter(rate -> rate > 0);
        extractBytesPerSecond = extractBytesPerSecond.filter(rate -> rate > 0);
    }
}
