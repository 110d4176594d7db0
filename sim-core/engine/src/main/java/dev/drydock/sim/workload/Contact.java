package dev.drydock.sim.workload;

import dev.drydock.protocol.About;

/** The node that a client asks first. */
@About("a contact")
public enum Contact {
    /** The node that clients believe to be the leader; the nearest while they know none. */
    LEADER,
    /**
     * The nearest node; while it does not answer, the nearest of the others. Where several are equally near, clients are
     * spread evenly over them.
     */
    NEAREST
}
