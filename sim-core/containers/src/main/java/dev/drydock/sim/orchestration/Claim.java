package dev.drydock.sim.orchestration;

import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import java.util.List;

/**
 * A PersistentVolumeClaim whose volume attaches to one machine at a time, or can be reached only from some machines.
 *
 * @param name unique in the namespace of its pods
 * @param onePod true for ReadWriteOncePod; with ReadWriteOnce, all pods on that machine can use it
 * @param attaches false if several machines can use it at once
 * @param nodes the node affinity of the volume, of which one term must match; empty if it has none
 */
public record Claim(String name, boolean onePod, boolean attaches, List<NodeTerm> nodes) {
    public Claim {
        nodes = List.copyOf(nodes);
    }

    /** Creates a claim whose volume attaches to any one machine. */
    public Claim(String name, boolean onePod) {
        this(name, onePod, true, List.of());
    }

    /** Returns {@code the ReadWriteOnce volume 'data'}. */
    public String described() {
        return "the " + (onePod ? "ReadWriteOncePod" : "ReadWriteOnce") + " volume '" + name + "'";
    }
}
