package dev.drydock.protocol;

/** A node's role in its group, as shown in timelines and reports. */
public enum Role {
    /** Receives the log but does not vote. */
    LEARNER,
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
