package dev.drydock.live.outcome;

import dev.drydock.engine.server.Condition;

/** What faults do to a server, from the worst. */
public enum ServerState {
    CRASHED("had crashed"),
    FROZEN("was frozen"),
    SILENT("never answered"),
    FAILING("failed every request at once"),
    LEAKING("lost answers"),
    ERRING("failed some requests"),
    SLOWED("was slowed"),
    WELL("had no fault");

    /** Can follow the word "which". */
    final String clause;

    ServerState(String clause) {
        this.clause = clause;
    }

    /** Returns the worst part of a condition. */
    public static ServerState of(Condition condition) {
        if (condition.down() || condition.paused()) {
            return condition.down() ? CRASHED : FROZEN;
        } else if (condition.loses() == 1 || condition.errors() == 1) {
            return condition.loses() == 1 ? SILENT : FAILING;
        } else if (condition.loses() > 0 || condition.errors() > 0) {
            return condition.loses() > 0 ? LEAKING : ERRING;
        }
        return condition.speed() < 1 ? SLOWED : WELL;
    }
}
