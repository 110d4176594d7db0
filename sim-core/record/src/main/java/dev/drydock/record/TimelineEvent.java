package dev.drydock.record;

/**
 * An event shown on the timeline of a run.
 *
 * @param timeNanos since the start of the run
 * @param node the node concerned, such as {@code n3}; {@code -} if none
 * @param term the term (or ballot round) for role changes, otherwise 0
 * @param text a short description; for actions of the operator, the request
 */
public record TimelineEvent(long timeNanos, Kind kind, String node, long term, String text) {

    /** Kinds of events. */
    public enum Kind {
        LEARNER,
        FOLLOWER,
        PRE_CANDIDATE,
        CANDIDATE,
        LEADER,
        STARTED,
        CRASHED,
        PAUSED,
        RESUMED,
        HALTED,
        /** A node learned the current members of the group; the text lists them. */
        MEMBERS,
        /** The operator sent a request. */
        ASKED,
        /** The operator's request took effect. */
        DONE,
        /** The operator's request certainly did not take effect. */
        REFUSED,
        /** The operator stopped retrying; whether the request took effect is unknown. */
        GIVEN_UP,
        REMARK
    }
}
