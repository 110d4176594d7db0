package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;

/** The root causes of a queue, and the other things on which its messages spend time. A message's note has room
 * for the first 32, and {@link Delays} for 64. */
@SuppressWarnings("EnumOrdinal") // Times and counts are kept in arrays.
public enum Reason {
    /** A broker took a message back from a consumer that was well. */
    TAKEN_BACK(MessageKind.TAKEN_BACK),
    LOAD(MessageKind.LOAD),
    BACKLOG(MessageKind.BACKLOG),
    NO_CONSUMERS(MessageKind.NO_CONSUMERS),
    PREFETCH(MessageKind.PREFETCH),
    SINGLE_ACTIVE(MessageKind.SINGLE_ACTIVE),
    ASSIGNOR(MessageKind.ASSIGNOR),
    PARTITIONS(MessageKind.PARTITIONS),
    HOT_PARTITION(MessageKind.HOT_PARTITION),
    SLOWER(MessageKind.SLOWER),
    BURSTS(MessageKind.BURSTS),
    OUTAGE(MessageKind.OUTAGE),
    REBALANCE(MessageKind.REBALANCE),
    LONG_POLL(MessageKind.LONG_POLL),
    BACK_OFF(MessageKind.BACK_OFF),
    ACK_TIMEOUT(MessageKind.ACK_TIMEOUT),
    POISON(MessageKind.POISON),
    POISON_CRASH(MessageKind.POISON_CRASH),
    FAILURE(MessageKind.FAILURE),
    CALL_FAILURE(MessageKind.CALL_FAILURE),
    UNACKNOWLEDGED(MessageKind.UNACKNOWLEDGED),
    HUNG(MessageKind.HUNG),
    FROZEN(MessageKind.FROZEN),
    CRASH(MessageKind.CRASH),
    MACHINE(MessageKind.MACHINE),
    MEMORY(MessageKind.MEMORY),
    STOPPED(MessageKind.STOPPED),
    KILLED(MessageKind.KILLED),
    SLOW(MessageKind.SLOW),
    LATENCY(MessageKind.LATENCY),
    WORK(MessageKind.WORK),
    CALLS(MessageKind.CALLS),
    THROTTLED(MessageKind.THROTTLED),
    CORES_SHARED(MessageKind.CORES_SHARED),
    FETCH(MessageKind.FETCH),
    DELAY(MessageKind.DELAY);

    private static final Reason[] ALL = values();
    static final int COUNT = ALL.length;

    private final MessageKind kind;

    Reason(MessageKind kind) {
        this.kind = kind;
    }

    /** Returns it as a cause without details. */
    public Term term() {
        return kind.of();
    }

    /** Returns true if it makes a handler fail, while its consumer stays well. */
    public boolean isFailure() {
        return this == POISON || this == FAILURE || this == CALL_FAILURE;
    }

    int number() {
        return ordinal();
    }

    static Reason of(int number) {
        return ALL[number];
    }
}
