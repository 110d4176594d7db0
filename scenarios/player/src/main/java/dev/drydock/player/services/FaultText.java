package dev.drydock.player.services;

import dev.drydock.engine.server.Condition;
import java.util.ArrayList;
import java.util.List;

/** Names the faults of a server. */
public final class FaultText {
    private static final int PERCENT = 100;

    private FaultText() {}

    /** Returns a few words, such as {@code 10 times slower}; empty for a server without faults. */
    public static String of(Condition condition) {
        List<String> faults = new ArrayList<>();
        if (condition.down()) {
            faults.add(condition.silent() ? "down, without refusing requests" : "down");
        }
        if (condition.paused()) {
            faults.add("paused");
        } else if (condition.speed() < 1) {
            faults.add(Figures.of(1 / condition.speed()) + " times slower");
        }
        if (condition.stalled()) {
            faults.add("accepts requests and never answers");
        }
        if (condition.refuses()) {
            faults.add("shutting down");
        }
        if (condition.errors() > 0) {
            faults.add("answers " + Figures.of(PERCENT * condition.errors()) + "% with an error at once");
        }
        if (condition.loses() > 0) {
            faults.add("loses " + Figures.of(PERCENT * condition.loses()) + "% of its answers");
        }
        if (condition.drained()) {
            faults.add("drained");
        }
        return String.join(", ", faults);
    }
}
