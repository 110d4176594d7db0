package dev.drydock.sim.workload;

import dev.drydock.record.Operation;
import java.util.function.Supplier;

/** Notified when operations end. */
public interface OperationObserver {

    /**
     * Called when an operation has completed or was given up.
     *
     * @param attempts number of times it was sent, at least 1
     * @param delay describes what held it up; empty if nothing did
     */
    void ended(Operation operation, int attempts, Supplier<String> delay);
}
