package dev.drydock.record;

/** Why a message did not reach its receiver's protocol. */
public enum MessageLoss {
    CUT_LINK,
    CHANCE,
    RECEIVER_DOWN,
    SENDER_DOWN,
    /** The node refused a request before its protocol saw it. */
    BACKLOG;

    /** Returns a sentence about a lost message, without its full stop. */
    public String sentence(String message, String from, String to) {
        return "The message \"" + message + "\" from " + from + " to " + to + " is "
                + switch (this) {
                    case CUT_LINK -> "lost, because a partition has cut that link";
                    case CHANCE -> "lost by chance, on a lossy network";
                    case RECEIVER_DOWN -> "lost, because its receiver is down";
                    case SENDER_DOWN -> "lost, because its sender went down before it got through";
                    case BACKLOG -> "refused, because its receiver has too many requests to apply (maxPending)";
                };
    }
}
