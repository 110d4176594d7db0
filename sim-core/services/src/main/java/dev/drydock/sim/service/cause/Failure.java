package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.RequestKind;

/** The reasons for which an attempt or a request fails, however long its caller would wait. */
public enum Failure {
    CRASHED(RequestKind.CRASHED),
    /** The server had the attempt when it crashed. */
    DROPPED(RequestKind.DROPPED),
    SINKHOLE(RequestKind.SINKHOLE),
    ERRORS(RequestKind.ERRORS),
    BLACK_HOLE(RequestKind.BLACK_HOLE),
    LEAK(RequestKind.LEAK),

    /** No server is listed, and none could answer. */
    ALL_DOWN(RequestKind.ALL_DOWN),
    /** The registry does not list the servers that could answer. */
    UNLISTED(RequestKind.UNLISTED),
    /** The balancer has dropped its list, because the registry did not renew it. */
    LIST_DROPPED(RequestKind.LIST_DROPPED),
    /** The balancer has taken out all servers, although some could answer. */
    ALL_UNHEALTHY(RequestKind.ALL_UNHEALTHY),
    /** The policy chose none of the servers. */
    NO_CHOICE(RequestKind.NO_CHOICE),

    /** The client has not looked up the servers since they changed. */
    OLD_ADDRESSES(RequestKind.OLD_ADDRESSES),
    /** A connection leads to a server that is no longer in use. */
    OLD_CONNECTION(RequestKind.OLD_CONNECTION),
    /** No connection was opened, although a server could answer. */
    NOT_CONNECTED(RequestKind.NOT_CONNECTED),
    /** The same, because the pauses between attempts to connect had grown. */
    BACKING_OFF(RequestKind.BACKING_OFF),
    /** The server closed an idle connection while the attempt was on its way. */
    CLOSED_IDLE(RequestKind.CLOSED_IDLE),

    /** A queue did not take a message, or did not handle it. */
    NOT_PUBLISHED(RequestKind.NOT_PUBLISHED),

    /** No failure: a copy that is sent together with the first attempt. */
    CLONED(RequestKind.CLONED),
    LIMIT(RequestKind.LIMIT),
    BREAKER(RequestKind.BREAKER),
    THROTTLE(RequestKind.THROTTLE),
    /** The server that made it went down while it waited for its first attempt. */
    SENDER_DOWN(RequestKind.SENDER_DOWN),
    /** A caller from a plug-in ended it, and gave no reason. */
    ENDED_BY_CALLER(RequestKind.ENDED_BY_CALLER);

    final RequestKind kind;

    Failure(RequestKind kind) {
        this.kind = kind;
    }
}
