package dev.drydock.live.load;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.protocol.balance.Ended;
import java.util.Arrays;

/** Converts requests to a balanced service, and its answers. */
final class WorkWire {
    private static final int LONGEST_NAME = 64;

    private WorkWire() {}

    /**
     * The content of an answer.
     *
     * @param how the request ended
     * @param waited at servers, in nanoseconds
     * @param attempts sent to servers
     * @param server that answered; null if missing
     */
    record WorkAnswer(Ended how, long waited, int attempts, String server) {}

    /**
     * @param works of the request's attempts in order, separated by commas
     */
    static HeaderText headers(String works, long key, long priority) {
        return new HeaderText()
                .with(WorkHeaders.WORK, works)
                .with(WorkHeaders.KEY, key)
                .with(WorkHeaders.PRIORITY, priority);
    }

    static WorkAnswer read(int status, Headers headers) {
        return new WorkAnswer(
                how(status, headers.value(WorkHeaders.ENDED)),
                number(headers.value(WorkHeaders.WAITED), 0),
                (int) Math.min(Integer.MAX_VALUE, number(headers.value(WorkHeaders.ATTEMPTS), 1)),
                name(headers.value(WorkHeaders.SERVER)));
    }

    /** Returns when a balancer sent an answer that is read now; both by {@link System#nanoTime}. */
    static long answeredAt(Headers headers, long now) {
        return Math.min(now, number(headers.value(WorkHeaders.ANSWERED), now));
    }

    /** Reads what the answer to a request that has failed says about its last attempt. */
    static Symptom symptom(int status, Headers headers) {
        String broken = headers.value(WorkHeaders.BROKEN);
        return new Symptom(
                status,
                name(headers.value(headers.has(WorkHeaders.SERVER) ? WorkHeaders.SERVER : WorkHeaders.TRIED)),
                Arrays.stream(Symptom.Broken.values())
                        .filter(each -> each.name().equals(broken))
                        .findFirst()
                        .orElse(null));
    }

    private static String name(String server) {
        return server == null || server.isEmpty() || server.length() > LONGEST_NAME ? null : server;
    }

    private static Ended how(int status, String text) {
        for (Ended ended : Ended.values()) {
            if (ended.name().equals(text)) {
                return ended;
            }
        }
        return switch (status) {
            case 200 -> Ended.OK;
            case 503 -> Ended.REJECTED;
            case 504 -> Ended.TIMED_OUT;
            default -> Ended.FAILED;
        };
    }

    private static long number(String text, long otherwise) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : otherwise;
    }
}
