package dev.drydock.sim.operator;

import dev.drydock.protocol.About;

/** The kinds of tasks that can be drawn at random. */
@About("a random task")
public enum RandomTask {
    /** Adds a running spare. */
    ADD,
    /** Removes a member. */
    REMOVE,
    /** Replaces a member with a running spare, in one change. */
    REPLACE,
    /** Transfers leadership to a running member that does not lead. */
    TRANSFER
}
