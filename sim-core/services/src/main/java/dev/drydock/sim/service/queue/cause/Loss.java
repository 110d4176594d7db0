package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.cause.MessageKind;

/** The ways in which a message ends without success. Behind each is a {@link Reason}. */
public enum Loss {
    /** Its time to live was over. */
    EXPIRED(MessageKind.EXPIRED),
    /** It was dropped or refused because the queue was full. */
    OVERFLOW(MessageKind.OVERFLOW),
    /** It reached a limit of deliveries or attempts. The measure of dead letters also counts those handled later. */
    GIVEN_UP(MessageKind.GIVEN_UP),
    /** It was published while the broker was down. */
    REFUSED(MessageKind.REFUSED),
    /** Its producer kept it while the broker was down, and then could not send it. */
    UNSENT(MessageKind.UNSENT),
    /** The broker had confirmed it, and kept no copy. */
    VANISHED(MessageKind.VANISHED);

    final MessageKind kind;

    Loss(MessageKind kind) {
        this.kind = kind;
    }

    /** Returns true if it happens to messages that wait, so that its root is whatever made them wait. */
    boolean endsAWait() {
        return this == EXPIRED || this == OVERFLOW;
    }
}
