package dev.drydock.record;

/**
 * An event shown on the timeline of a run.
 *
 * @param timeNanos since the start of the run
 * @param node the node concerned, such as {@code n3}; {@code -} if none
 * @param term the term (or ballot round) for role changes, otherwise 0
 * @param text a short description; for actions of the operator, the request
 * @param mark of a remark that reports depend on; otherwise null
 */
public record TimelineEvent(long timeNanos, Kind kind, String node, long term, String text, Mark mark) {

    /** Creates an event without a mark. */
    public TimelineEvent(long timeNanos, Kind kind, String node, long term, String text) {
        this(timeNanos, kind, node, term, text, null);
    }

    /** The remarks that reports depend on. */
    public enum Mark {
        /** The node went down with a lying disk. */
        LOST_WRITES("lost writes that its lying disk had confirmed"),
        /** The timeline has no room for more. */
        FULL("later events are not recorded"),
        /** From here on, the timeline lacks the crashes of the consumers of this server's queue. */
        CRASHES_FULL("later crashes by poison are not listed"),
        /** A period begins in which a list has a dead server. */
        STALE("is dead, but listed"),
        /** A period begins in which a list lacks a server that answers. */
        UNLISTED("answers, but is not listed"),
        /** Either period ends. */
        RIGHT_AGAIN("the lists are no longer wrong about it");

        private final String text;

        Mark(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        /** Returns the remark with this mark. */
        public TimelineEvent at(long nanos, String node) {
            return new TimelineEvent(nanos, Kind.REMARK, node, 0, text, this);
        }
    }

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
