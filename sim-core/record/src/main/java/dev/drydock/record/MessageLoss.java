package dev.drydock.record;

/** Why a message did not arrive. */
public enum MessageLoss {
    CUT_LINK,
    CHANCE,
    RECEIVER_DOWN,
    SENDER_DOWN;

    /** Returns a sentence about a lost message, without its full stop. */
    public String sentence(String message, String from, String to) {
        return "The message \"" + message + "\" from " + from + " to " + to + " is lost"
                + switch (this) {
                    case CUT_LINK -> ", because a partition has cut that link";
                    case CHANCE -> " by chance, on a lossy network";
                    case RECEIVER_DOWN -> ", because its receiver is down";
                    case SENDER_DOWN -> ", because its sender went down before it got through";
                };
    }
}
