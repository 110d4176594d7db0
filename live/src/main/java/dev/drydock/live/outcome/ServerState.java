package dev.drydock.live.outcome;

import dev.drydock.engine.server.Condition;
import dev.drydock.record.cause.RequestKind;

/** What faults do to a server, from the worst. */
public enum ServerState {
    CRASHED(RequestKind.CRASHED),
    FROZEN(RequestKind.FROZEN),
    SILENT(RequestKind.BLACK_HOLE),
    FAILING(RequestKind.SINKHOLE),
    LEAKING(RequestKind.LEAK),
    ERRING(RequestKind.ERRORS),
    SLOWED(RequestKind.SLOWED),
    WELL(null);

    /** The cause of what such a server does to requests. */
    final RequestKind kind;

    ServerState(RequestKind kind) {
        this.kind = kind;
    }

    /** Returns the worst part of a condition. */
    public static ServerState of(Condition condition) {
        if (condition.down() || condition.paused()) {
            return condition.down() ? CRASHED : FROZEN;
        } else if (condition.stalled() || condition.errors() == 1) {
            return condition.errors() == 1 ? FAILING : SILENT;
        } else if (condition.loses() > 0 || condition.errors() > 0) {
            return condition.loses() > 0 ? LEAKING : ERRING;
        }
        return condition.speed() < 1 ? SLOWED : WELL;
    }
}
