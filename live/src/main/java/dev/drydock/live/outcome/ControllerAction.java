package dev.drydock.live.outcome;

import dev.drydock.record.Disruption;

/**
 * An action of a run's controller, or a change that it observed.
 *
 * @param nanos when it was complete, by {@link System#nanoTime}
 * @param subject the process; {@code -} if it concerns several
 * @param text a few words, such as {@code partition n1 n2 | n3 n4 n5}; for {@link What#OVER} the same as at its
 *     beginning
 * @param disruption of {@link What#CUT} and {@link What#FAULT}; otherwise null
 * @param instant shared by the actions that the scenario plans for the same time; 0 for others. For {@link What#OVER}
 *     the same as at its beginning
 */
public record ControllerAction(
        long nanos, What what, String subject, String text, Disruption disruption, long instant) {
    /** The type of an action. */
    public enum What {
        /** The process is gone: killed, or ended by itself. Its restart is reported by the process. */
        DOWN,
        /** The process was paused. */
        PAUSED,
        /** The process was resumed. */
        RESUMED,
        /** A fault that cuts links between nodes began. */
        CUT,
        /** A fault other than {@link #DOWN}, {@link #PAUSED} and {@link #CUT} began. */
        FAULT,
        /** The fault with this text ended. */
        OVER,
        /** From now on the node cannot reach the nodes in the text, which spaces separate. */
        UNREACHABLE,
        /** From now on faults leave the server in each {@link ServerState} in the text, which spaces separate. */
        CONDITION,
        /** The load ended during a restart or a passing fault: of the service in the text, or of the group if that is empty. */
        RECOVERING,
        /** The trial is over. The group's remaining faults are undone next, which is no part of it. */
        HEALING,
        /** From now on the members may be those of each list in the text. Commas separate lists, and spaces nodes. */
        MEMBERS,
        /** From now on the learners are the nodes in the text, which spaces separate. */
        LEARNERS,
        /** The operator's next request asks the leader to go. */
        HANDOVER,
        /** The operator sent a request. */
        ASKED,
        /** The operator's request was carried out. */
        DONE,
        /** The operator's request was refused and certainly had no effect. */
        REFUSED,
        /** The operator stopped waiting for an answer. */
        GIVEN_UP,
        /** A note for the timeline. */
        REMARK
    }
}
