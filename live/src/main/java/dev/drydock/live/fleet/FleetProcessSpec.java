package dev.drydock.live.fleet;

import dev.drydock.live.plan.ProcessPlan;
import java.util.Optional;

/**
 * Describes a container to create.
 *
 * @param index of the process in the run, from 0; determines its address
 * @param plan for the process
 * @param processors number of processors; 0 for no limit
 * @param memoryBytes 0 for no limit
 * @param heapBytes Java heap, part of {@code memoryBytes}; above 0
 * @param programs that it needs besides Drydock
 * @param host an earlier process of the run, on whose {@linkplain ProcessAddress#guest address} it listens
 */
public record FleetProcessSpec(
        int index,
        ProcessPlan plan,
        double processors,
        long memoryBytes,
        long heapBytes,
        Optional<Installation> programs,
        Optional<String> host) {
    public FleetProcessSpec {
        if (index < 0 || !(processors >= 0) || memoryBytes < 0 || heapBytes < 1) {
            throw new IllegalArgumentException(
                    "index and limits of a container must not be negative, and its heap must be above 0");
        }
    }

    /** As its plan names the process. */
    public String name() {
        return plan.name();
    }
}
