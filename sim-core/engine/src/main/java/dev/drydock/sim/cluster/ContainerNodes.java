package dev.drydock.sim.cluster;

/**
 * Nodes of a group that run in containers: a node is up while its container is, and goes down with it.
 *
 * <p>The identity of a node is its disk: the container that has the disk is the node. With a volume on the machine, a
 * node that has run once can only run again on the machine with its disk. A container that is placed elsewhere has an
 * empty disk, and a member that forgot its votes must not vote again (Ongaro's thesis, section 3.8: votes are
 * persistent), so it is not started as that member. With a volume in the network, which one machine at a time can use,
 * the node moves with its container.
 *
 * @param workload the workload whose replicas the containers are
 */
public record ContainerNodes(String workload, Volume volume) {
    /** The location of a node's disk. */
    public enum Volume {
        /** On the machine: survives containers and restarts of the machine, but never moves. */
        LOCAL,
        /** In the network: moves with the container. */
        NETWORK
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public ContainerNodes {
        if (workload.isEmpty()) {
            throw new IllegalArgumentException("nodes in containers need the name of their workload");
        }
    }
}
