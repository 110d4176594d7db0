package dev.drydock.sim.orchestration;

import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import java.util.List;
import java.util.Optional;

/**
 * A PersistentVolumeClaim whose volume attaches to one machine at a time, or can be reached only from some machines.
 *
 * @param name unique in the namespace of its pods
 * @param onePod true for ReadWriteOncePod; with ReadWriteOnce, all pods on that machine can use it
 * @param attaches false if several machines can use it at once
 * @param pool empty if every machine reaches its volume
 */
public record Claim(String name, boolean onePod, boolean attaches, Optional<Pool> pool) {
    /**
     * The existing volumes that a claim may be bound to.
     *
     * @param perPod true if each pod of a StatefulSet has its own claim, with the pod's number after the name
     * @param volumes the smallest first
     */
    public record Pool(boolean perPod, List<Volume> volumes) {}

    /**
     * A PersistentVolume.
     *
     * @param claim {@code namespace/name} of the claim that it is reserved for; empty if it is free
     * @param nodes its node affinity, of which one term must match; empty if it has none
     */
    public record Volume(String name, String claim, List<NodeTerm> nodes) {}

    /** Creates a claim whose volume attaches to any one machine. */
    public Claim(String name, boolean onePod) {
        this(name, onePod, true, Optional.empty());
    }

    /** Returns {@code the ReadWriteOnce volume 'data'}. */
    public String described() {
        return "the " + (onePod ? "ReadWriteOncePod" : "ReadWriteOnce") + " volume '" + name + "'";
    }
}
