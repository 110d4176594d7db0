package dev.drydock.live.load;

/**
 * A server's report of a call. It has an operation or a request. An operation is reported before it is sent and again at its
 * end, so that the history has every write that can take effect, whenever the server is killed.
 *
 * @param of the identifier of the request that made the call
 * @param callee the service; empty for the group, to which a request is only reported if it never became an operation
 * @param open true if the operation has not ended
 * @param heldBack true if a call of this life of the server has waited for a free connection
 */
record CallLine(
        long of, String callee, ResultLine.Ran operation, boolean open, ResultLine.Arrived request, boolean heldBack) {}
