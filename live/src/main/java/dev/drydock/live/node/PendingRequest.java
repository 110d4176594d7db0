package dev.drydock.live.node;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;

/** A client's request being processed by a node. Ends once, through one of its methods, on any thread. */
abstract class PendingRequest {
    final ClientRequest request;

    /** When it arrived, by {@link System#nanoTime}. */
    final long arrivedAt;

    /** The next request that waits for the same answer; or null. */
    PendingRequest duplicate;

    /** True once it has been added to {@link WaitingRequests}. */
    boolean admitted;

    /** Neighbours in the list of all waiting requests, ordered by age. */
    PendingRequest older;

    PendingRequest newer;

    private boolean ended;

    PendingRequest(ClientRequest request, long since) {
        this.request = request;
        this.arrivedAt = since;
    }

    /** The outcome of a request, for counting. */
    enum Outcome {
        ANSWERED,
        EXPIRED,
        REDIRECTED,
        REFUSED,
        UNKNOWN
    }

    /** Ends the request with the node's answer. */
    final void answer(Reply reply) {
        ended = true;
        answered(reply);
    }

    /** Ends the request without an answer; it may or may not take effect. */
    final void giveUp(String why) {
        ended = true;
        givenUp(why);
    }

    /** Refuses the request for a node that has stopped for good. */
    final void refuseAsHalted(String reason) {
        ended = true;
        refusedAsHalted(reason);
    }

    /** Returns true if the request has ended. For the loop only. */
    final boolean ended() {
        return ended;
    }

    abstract void answered(Reply reply);

    abstract void givenUp(String why);

    abstract void refusedAsHalted(String reason);
}
