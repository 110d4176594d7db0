package dev.drydock.protocol;

/**
 * An event that a node reacts to.
 *
 * @param <M> the protocol's messages
 */
public sealed interface Input<M extends Message> {

    /** A message arrived. The network may lose, delay, duplicate and reorder messages, but never alters them. */
    record Receive<M extends Message>(NodeId from, M message) implements Input<M> {}

    /** A timer started by {@link Effects#setTimer} fired and has stopped. */
    record Timeout<M extends Message>(TimerName timer) implements Input<M> {}

    /** A client sent a request to this node. */
    record Request<M extends Message>(ClientRequest request) implements Input<M> {}

    /** Everything persisted before the call of {@link Effects#notifyPersisted} with this token is durable. */
    record Persisted<M extends Message>(long token) implements Input<M> {}

    /**
     * The snapshot requested by {@link Effects#takeSnapshot} with this token: the state machine and its client sessions
     * after everything applied before that call. It is made of bytes, so that a protocol can cut it into chunks, resume
     * a transfer and compare snapshots.
     */
    record SnapshotTaken<M extends Message>(long token, Bytes snapshot) implements Input<M> {}

    /**
     * The reading of this node's own clock that {@link Effects#readClock} requested, or the nonce of {@link
     * Effects#drawNonce}.
     *
     * @param nanos nanoseconds since an epoch that only this node uses; the clock drifts and may jump in either
     *     direction
     */
    record ClockReading<M extends Message>(long nanos) implements Input<M> {}
}
