package dev.drydock.sim.workload;

import dev.drydock.record.Operation;
import java.util.function.Supplier;

/** Notified when operations begin and end. */
public interface OperationObserver {
    /** Called when an operation has begun in a shard, which is 0 without shards, for a client at a site. */
    void invoked(int shard, int site);

    /**
     * Called when an operation has completed or was given up.
     *
     * @param answerer the node that answered it; -1 if none did
     * @param attempts number of times it was sent, at least 1
     * @param delay describes what held it up; empty if nothing did
     */
    void ended(int shard, int answerer, Operation operation, int attempts, Supplier<String> delay);
}
