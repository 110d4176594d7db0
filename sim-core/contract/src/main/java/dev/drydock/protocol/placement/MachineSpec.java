package dev.drydock.protocol.placement;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A machine that runs containers.
 *
 * @param name unique among machines
 * @param capacity the resources available to containers
 * @param labels labels set by operators, without region, zone and rack
 * @param region may be empty, as may zone and rack
 * @param bitsPerSecond bandwidth of its network interface; 0 for unlimited
 * @param speed speed of its cores relative to the usual 1, above 0
 * @param costPerHour in any currency, at least 0
 */
public record MachineSpec(
        String name,
        Resources capacity,
        SortedMap<String, String> labels,
        List<Taint> taints,
        String region,
        String zone,
        String rack,
        long bitsPerSecond,
        double speed,
        double costPerHour) {

    /** @throws IllegalArgumentException with a sentence for the user */
    public MachineSpec {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        taints = List.copyOf(taints);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a machine must have a name");
        }
        if (!(speed > 0 && speed <= 1e6)) {
            throw new IllegalArgumentException("a machine's speed must be above 0 and at most 1000000, not " + speed);
        }
        if (bitsPerSecond < 0 || !(costPerHour >= 0)) {
            throw new IllegalArgumentException("a machine's bandwidth and cost must be at least 0");
        }
    }

    /** Creates a machine of speed 1 without region, zone and rack. */
    public static MachineSpec of(String name, Resources capacity) {
        return new MachineSpec(name, capacity, new TreeMap<>(), List.of(), "", "", "", 0, 1, 0);
    }

    /** Returns this machine at another location. */
    public MachineSpec in(String otherRegion, String otherZone, String otherRack) {
        return new MachineSpec(
                name, capacity, labels, taints, otherRegion, otherZone, otherRack, bitsPerSecond, speed, costPerHour);
    }

    /** Returns this machine with one more label. */
    public MachineSpec labelled(String key, String value) {
        SortedMap<String, String> more = new TreeMap<>(labels);
        more.put(key, value);
        return new MachineSpec(name, capacity, more, taints, region, zone, rack, bitsPerSecond, speed, costPerHour);
    }

    /** Returns this machine with these taints instead of its own. */
    public MachineSpec tainted(List<Taint> others) {
        return new MachineSpec(name, capacity, labels, others, region, zone, rack, bitsPerSecond, speed, costPerHour);
    }

    /** Returns this machine with another name. */
    public MachineSpec named(String other) {
        return new MachineSpec(other, capacity, labels, taints, region, zone, rack, bitsPerSecond, speed, costPerHour);
    }
}
