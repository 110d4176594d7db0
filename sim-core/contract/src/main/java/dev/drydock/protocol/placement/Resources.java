package dev.drydock.protocol.placement;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The resources of a machine, or those that a container requests.
 *
 * @param cpuMillis thousandths of a core
 * @param others amounts of other resources by name, such as {@code nvidia.com/gpu}, each in its own unit; 0 if not
 *     listed
 */
public record Resources(long cpuMillis, long memoryBytes, long diskBytes, SortedMap<String, Long> others) {
    public static final Resources NONE = new Resources(0, 0, 0);

    /** @throws IllegalArgumentException if an amount is negative */
    public Resources {
        others = others.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(others));
        if (cpuMillis < 0
                || memoryBytes < 0
                || diskBytes < 0
                || others.values().stream().anyMatch(each -> each < 0)) {
            throw new IllegalArgumentException("amounts of resources must be at least 0");
        }
    }

    public Resources(long cpuMillis, long memoryBytes, long diskBytes) {
        this(cpuMillis, memoryBytes, diskBytes, Collections.emptySortedMap());
    }

    /** Creates an amount of processor and memory only. */
    public static Resources of(long cpuMillis, long memoryBytes) {
        return new Resources(cpuMillis, memoryBytes, 0);
    }

    public Resources plus(Resources that) {
        SortedMap<String, Long> sum = others;
        if (!that.others.isEmpty()) {
            sum = new TreeMap<>(others);
            for (var each : that.others.entrySet()) {
                sum.merge(each.getKey(), each.getValue(), Long::sum);
            }
        }
        return new Resources(
                cpuMillis + that.cpuMillis, memoryBytes + that.memoryBytes, diskBytes + that.diskBytes, sum);
    }

    /** Returns the larger amount of each resource. */
    public Resources max(Resources that) {
        SortedMap<String, Long> most = new TreeMap<>(others);
        that.others.forEach((name, amount) -> most.merge(name, amount, Math::max));
        return new Resources(
                Math.max(cpuMillis, that.cpuMillis),
                Math.max(memoryBytes, that.memoryBytes),
                Math.max(diskBytes, that.diskBytes),
                most);
    }

    /** Returns the amount of a resource other than processor, memory and disk. */
    public long other(String name) {
        return others.getOrDefault(name, 0L);
    }
}
