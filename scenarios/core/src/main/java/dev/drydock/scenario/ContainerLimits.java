package dev.drydock.scenario;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Range;

/** Limits of each container of a live run; simulated runs ignore them. */
public record ContainerLimits(
        @About("Number of CPU cores; 0 for no limit.") @Range(min = 0, max = 1_024)
        double cpu,

        @About(value = "Memory; half of it is Java's heap.", key = "memory", unit = Unit.BYTES) @Range(min = 96 << 20)
        long memoryBytes) {
    public static final ContainerLimits DEFAULTS = new ContainerLimits(0, 512L << 20);

    /** @throws InputException if a limit is out of range */
    public ContainerLimits {
        Bounds.check(ContainerLimits.class, cpu, memoryBytes);
    }
}
