package dev.drydock.live.calibration;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.apache.commons.math3.util.FastMath;

/**
 * What the work of a group costs.
 *
 * @param nanos of the keys that are fitted; the others stay as the scenario has them
 * @param syncSpread the standard deviation of the logarithm of a sync's duration; 0 for a constant
 * @param sharedCores the cores that are left to the nodes
 */
public record Costs(Map<CostKey, Double> nanos, double syncSpread, double sharedCores) {

    public Costs {
        nanos = Collections.unmodifiableMap(new EnumMap<>(nanos));
    }

    /** Returns the median of a sync's lognormal duration, in nanoseconds. */
    public double syncMedian() {
        return nanos.get(CostKey.SYNC) * FastMath.exp(-syncSpread * syncSpread / 2);
    }

    /** Returns its 99th percentile. */
    public double syncP99() {
        return syncMedian() * FastMath.exp(Fit.Z99 * syncSpread);
    }

    /** Returns the disk's bandwidth, which must be among the fitted keys. */
    public long diskBytesPerSecond() {
        return Math.round(1024e9 / nanos.get(CostKey.DISK_KIB));
    }
}
