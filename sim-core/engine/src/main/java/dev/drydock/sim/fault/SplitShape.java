package dev.drydock.sim.fault;

import dev.drydock.protocol.About;

/** The shapes of the partitions that Jepsen draws. */
@About("a shape of a partition")
public enum SplitShape {
    /** One node against the others. */
    ONE,
    /** The most nodes that are fewer than a third, but at least one, against the others. */
    MINORITY_THIRD,
    /** Two halves. */
    MAJORITY,
    /** Each node hears a majority, and no two hear the same. */
    MAJORITIES_RING
}
