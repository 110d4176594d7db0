package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;

/** Shares of reads, writes, and compare-and-set operations; they add up to 1. */
public record OperationMix(
        @About(value = "Share of reads.", byDefault = "0%", unit = Unit.SHARE)
        double read,

        @About(value = "Share of writes.", byDefault = "0%", unit = Unit.SHARE)
        double write,

        @About(value = "Share of compare-and-set operations.", byDefault = "0%", unit = Unit.SHARE)
        double cas) {
    public OperationMix {
        if (!(read >= 0 && write >= 0 && cas >= 0) || Math.abs(read + write + cas - 1) > 1e-9) {
            throw new IllegalArgumentException("the shares of read, write and cas must add up to 100%, not "
                    + Math.round((read + write + cas) * 1e6) / 1e4 + "%");
        }
    }
}
