package dev.drydock.player.services;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Describes what happened to one request, as a tree for JSON. */
final class RequestStory {
    private final ServiceTape tape;
    private final Requests requests;
    private final Attempts attempts;
    private final Reasons reasons;
    private final Fates fates;

    RequestStory(ServiceTape tape) {
        this.tape = tape;
        this.requests = tape.requests();
        this.attempts = tape.attempts();
        this.reasons = new Reasons(tape);
        this.fates = new Fates(tape);
    }

    Map<String, Object> of(int row) {
        List<Object> parts = new ArrayList<>();
        for (int attempt = requests.lastAttempt(row); attempt >= 0; attempt = attempts.before(attempt)) {
            parts.add(attempt(attempt));
        }
        Collections.reverse(parts);
        return JsonMap.of(
                "number", row + 1,
                "service", requests.service(row),
                "balancer", requests.balancer(row) + 1,
                "arrived", requests.arrived(row),
                "over", requests.over(row),
                "outcome", word(requests.how(row)),
                "attempts", parts);
    }

    /** Returns a word for an outcome, as in {@link QueueColumns}. */
    private static String word(Ended how) {
        return switch (how) {
            case null -> "under way";
            case OK -> "answered";
            case FAILED -> "failed";
            case REJECTED -> "refused";
            case TIMED_OUT -> "timed out";
            case CANCELLED -> "cancelled";
            case UNROUTED -> "no server";
        };
    }

    private Map<String, Object> attempt(int attempt) {
        Looks looks = tape.looks();
        List<Object> looked = new ArrayList<>();
        for (int look = attempts.firstLook(attempt); look < attempts.firstLook(attempt + 1); look++) {
            looked.add(JsonMap.of(
                    "server", looks.lane(look),
                    "seen", looks.seen(look),
                    "unit", looks.unit(look),
                    "text", looks.text(look),
                    "requests", looks.requests(look)));
        }
        return JsonMap.of(
                "server", attempts.lane(attempt),
                "sent", attempts.sent(attempt),
                "looked", looked,
                "others", attempts.looked(attempt) - looked.size(),
                "why", reasons.why(attempt),
                "hindsight", reasons.hindsight(attempt),
                "reached", attempts.reached(attempt),
                "waited", attempts.reached(attempt) < 0 ? -1 : attempts.waited(attempt),
                "left", attempts.left(attempt),
                "ended", attempts.ended(attempt),
                "outcome", word(attempts.how(attempt)),
                "fate", fates.of(attempt));
    }
}
