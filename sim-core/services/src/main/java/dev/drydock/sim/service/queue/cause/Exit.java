package dev.drydock.sim.service.queue.cause;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;

/**
 * Why no other queue saves a message.
 *
 * @param queue in which it is parked, or to which it could not return; empty for none
 * @param attempts the limit that it has reached; otherwise 0
 */
public record Exit(Kind kind, String queue, int attempts) {
    /** There is nothing to add to the rule that ended it. */
    public static final Exit PLAIN = new Exit(Kind.PLAIN, "", 0);

    /** It was still being retried when the trial ended. */
    public static final Exit ENDLESS = new Exit(Kind.ENDLESS, "", 0);

    /** The kinds of exits. */
    public enum Kind {
        PLAIN,
        /** It would have returned to a queue without a rejection on its way. */
        CYCLE,
        /** Its last attempt has failed. */
        EXHAUSTED,
        ENDLESS
    }

    /** Returns why a message does not go the way of other dead letters, as a clause; empty if it does. */
    public String why() {
        return switch (kind) {
            case CYCLE -> "it would return to " + queue + " without a rejection on its way";
            case EXHAUSTED -> "retry.maxAttempts allows " + CountText.grouped(attempts, "attempt");
            case PLAIN, ENDLESS -> "";
        };
    }

    Term failed(QueueRules rules, Loss loss, Reason reason) {
        Term parked = queue.isEmpty() ? Term.NOTHING : MessageKind.PARKED.of(queue);
        return switch (kind) {
            case CYCLE -> MessageKind.CYCLE.of(queue);
            case EXHAUSTED -> {
                Term rule =
                        MessageKind.EXHAUSTED.of(attempts, reason == Reason.POISON ? "poison" : "retry.maxAttempts");
                yield loss.kind
                        .of(reason.term(), rules.event(reason).with(rule))
                        .with(parked);
            }
            case PLAIN, ENDLESS -> rules.failed(loss, reason).with(parked);
        };
    }

    Term left(QueueRules rules, Reason reason) {
        return kind == Kind.ENDLESS ? MessageKind.ENDLESS.of(reason.term(), rules.event(reason)) : rules.left(reason);
    }
}
