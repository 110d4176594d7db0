package dev.drydock.record.course;

import dev.drydock.record.cause.GroupKind;

/** Why an operation of a group was lost or repeated, or what it waited for. {@link OperationRules} adds the details. */
public enum OperationCause {
    NO_MAJORITY(GroupKind.NO_MAJORITY),
    NO_CONNECTED_MAJORITY(GroupKind.NO_CONNECTED_MAJORITY),
    NO_QUORUM(GroupKind.NO_QUORUM),
    FIRST_ELECTION(GroupKind.FIRST_ELECTION),
    ELECTION(GroupKind.ELECTION),
    FAILING_ELECTIONS(GroupKind.FAILING_ELECTIONS),
    STUCK_LEADER(GroupKind.STUCK_LEADER),
    DEPOSED(GroupKind.DEPOSED),
    DISRUPTED(GroupKind.DISRUPTED),
    HANDOVER(GroupKind.HANDOVER),
    LAGGING_TARGET(GroupKind.LAGGING_TARGET),
    AVOIDED(GroupKind.AVOIDED),
    NODE_DOWN(GroupKind.NODE_DOWN),
    NODE_FROZEN(GroupKind.NODE_FROZEN),
    NODE_CUT_OFF(GroupKind.NODE_CUT_OFF),
    NODE_STALLED(GroupKind.NODE_STALLED),
    NODE_DEPOSED(GroupKind.NODE_DEPOSED),
    CLIENT_GONE(GroupKind.CLIENT_GONE),
    MESSAGE_LOST(GroupKind.MESSAGE_LOST),
    PEER_LOSS(GroupKind.PEER_LOSS),
    REDIRECT(GroupKind.REDIRECT),
    REFUSED(GroupKind.REFUSED),
    UNKNOWN_OUTCOME(GroupKind.UNKNOWN_OUTCOME),
    RECONNECT(GroupKind.RECONNECT),
    CONNECTION_CLOSED(GroupKind.CONNECTION_CLOSED),
    SHORT_TIMEOUT(GroupKind.SHORT_TIMEOUT),
    STALLED(GroupKind.STALLED),
    RECOVERY(GroupKind.RECOVERY),
    BANDWIDTH(GroupKind.BANDWIDTH),
    THROTTLED(GroupKind.THROTTLED),
    CORES_SHARED(GroupKind.CORES_SHARED),
    SLOW_PROCESSOR(GroupKind.SLOW_PROCESSOR),
    SLOW_DISK(GroupKind.SLOW_DISK),
    SLOW_NETWORK(GroupKind.SLOW_NETWORK),
    PROCESSOR(GroupKind.PROCESSOR),
    DISK(GroupKind.DISK),
    WINDOW(GroupKind.WINDOW),
    BATCH_DELAY(GroupKind.BATCH_DELAY),
    REPLICATION(GroupKind.REPLICATION),
    CLIENT_NETWORK(GroupKind.CLIENT_NETWORK),
    /** Only a part of an outage, as is the next. */
    FINDING(GroupKind.FINDING),
    FIRST_ANSWER(GroupKind.FIRST_ANSWER),
    /** Time inside guests that the simulator does not control, which includes its own wait for their output. */
    UNCONTROLLED(GroupKind.UNCONTROLLED),
    /** Only in live runs, as are those that follow. */
    NO_FREE_CLIENT(GroupKind.NO_FREE_CLIENT),
    FAULT(GroupKind.FAULT),
    NO_CONNECTION(GroupKind.NO_CONNECTION),
    ANSWER(GroupKind.ANSWER);

    static final OperationCause[] ALL = values();

    final GroupKind kind;

    OperationCause(GroupKind kind) {
        this.kind = kind;
    }

    /** Returns its name in records. */
    public String id() {
        return kind.row().name();
    }

    /** Returns true for what a working group does not make its clients wait for, whatever its load. */
    public boolean isTrouble() {
        return this == FAULT || (compareTo(PROCESSOR) < 0 && !isQueue());
    }

    /** Returns true for a trouble during which no node can answer. */
    public boolean isOfWholeGroup() {
        return compareTo(LAGGING_TARGET) <= 0;
    }

    /** Returns true for a wait that grows with the load. */
    public boolean isQueue() {
        return this == PROCESSOR || this == BANDWIDTH || this == WINDOW;
    }

    /** Returns true for a wait for a processor, a disk, a link or a window that has too much to do. */
    public boolean isOverload() {
        return switch (this) {
            case PROCESSOR, SLOW_PROCESSOR, CORES_SHARED, THROTTLED, DISK, SLOW_DISK, BANDWIDTH, WINDOW -> true;
            default -> false;
        };
    }

    /** Returns its index in {@link #ALL}. */
    @SuppressWarnings("EnumOrdinal") // It only indexes arrays, and is never stored.
    int number() {
        return ordinal();
    }
}
