package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;

/** Says what became of an attempt. */
final class Fates {
    private final ServiceTape tape;
    private final Attempts attempts;

    Fates(ServiceTape tape) {
        this.tape = tape;
        this.attempts = tape.attempts();
    }

    /** Returns one or two sentences. */
    String of(int attempt) {
        int lane = attempts.lane(attempt);
        if (lane < 0) {
            return "There was no server to send it to.";
        }
        String server = tape.lanes().get(lane).name();
        Ended how = attempts.how(attempt);
        if (how == null) {
            return "It was still under way at " + server + " at the end of the trial.";
        }
        String after = Figures.time(attempts.ended(attempt) - attempts.sent(attempt));
        return switch (how) {
            case OK -> served(attempt, server) + " The answer came after " + after + ".";
            case FAILED -> server + " answered with an error after " + after + ".";
            case REJECTED -> server + " refused it; the answer came after " + after + ".";
            case TIMED_OUT -> "No answer came within " + after + ", so the caller gave up." + late(attempt, server);
            case CANCELLED ->
                "It was cancelled after " + after + ", because it was no longer needed." + late(attempt, server);
            case UNROUTED -> "There was no server to send it to.";
        };
    }

    private String served(int attempt, String server) {
        if (attempts.reached(attempt) < 0) {
            return server + " served it.";
        }
        long waited = attempts.waited(attempt);
        long served = attempts.left(attempt) - attempts.reached(attempt) - waited;
        String service = server + " served it in " + Figures.time(served) + ".";
        return waited == 0 ? service : "It waited " + Figures.time(waited) + ", then " + service;
    }

    private String late(int attempt, String server) {
        boolean vain = attempts.served(attempt) == Ended.OK && attempts.left(attempt) > attempts.ended(attempt);
        return vain
                ? " " + server + " served it all the same, "
                        + Figures.time(attempts.left(attempt) - attempts.ended(attempt)) + " later."
                : "";
    }
}
