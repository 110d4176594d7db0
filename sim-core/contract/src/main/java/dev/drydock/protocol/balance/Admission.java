package dev.drydock.protocol.balance;

/**
 * Overload protection of one server: decides which requests to accept and in which order to serve them. Examples are
 * queue limits, CoDel and deadlines.
 */
public interface Admission {

    /**
     * Returns true if an arriving request is accepted.
     *
     * @param waiting number of requests in the queue, without those in service
     * @param inService number of requests in service
     * @param deadlineNanos when the caller stops waiting; {@link Long#MAX_VALUE} if unknown
     */
    boolean admits(int waiting, int inService, long deadlineNanos, long now);

    /**
     * Returns true if a request that reaches the head of the queue is served; otherwise it is rejected.
     *
     * @param waitedNanos its time in the queue
     * @param waiting number of requests behind it
     */
    boolean serves(long waitedNanos, int waiting, long deadlineNanos, long now);

    /** Returns true if the newest request in the queue is served next, rather than the oldest. */
    boolean newestFirst(int waiting, long now);

    /** Notes that a request has left the server after this time in it, waiting and service together. */
    default void left(long sojournNanos, long now) {}
}
