package dev.drydock.live.outcome;

import dev.drydock.engine.server.Condition;
import dev.drydock.record.cause.RequestKind;
import java.util.EnumSet;
import java.util.Set;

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

    /** Returns true if a server in this state answers what it accepts, if only with errors. */
    boolean isInService() {
        return compareTo(SILENT) > 0;
    }

    /** Returns true if no request succeeds in this state. */
    boolean servesNothing() {
        return compareTo(FAILING) <= 0;
    }

    /** Returns the parts of a condition; never empty. */
    public static Set<ServerState> of(Condition condition) {
        if (condition.down()) {
            return EnumSet.of(CRASHED);
        }
        Set<ServerState> states = EnumSet.allOf(ServerState.class);
        states.removeIf(state -> !switch (state) {
            case FROZEN -> condition.paused();
            case SILENT -> condition.stalled() && condition.errors() < 1;
            case FAILING -> condition.errors() == 1;
            case LEAKING -> condition.loses() > 0;
            case ERRING -> condition.errors() > 0 && condition.errors() < 1;
            case SLOWED -> condition.speed() > 0 && condition.speed() < 1;
            case CRASHED, WELL -> false;
        });
        return states.isEmpty() ? EnumSet.of(WELL) : states;
    }
}
