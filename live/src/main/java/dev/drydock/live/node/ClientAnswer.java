package dev.drydock.live.node;

import dev.drydock.live.http.JsonText;
import dev.drydock.live.node.PendingRequest.Outcome;
import dev.drydock.live.plan.Plans;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Sessions;
import dev.drydock.protocol.UnknownOutcome;
import java.nio.charset.StandardCharsets;

/**
 * An HTTP answer to a client's request.
 *
 * @param status of HTTP
 * @param body JSON, never changed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ClientAnswer(int status, byte[] body, Outcome outcome) {
    private static final byte[] STORED = bytes("{\"stored\":true}");
    private static final byte[] SWAPPED = bytes("{\"swapped\":true}");
    private static final byte[] NOT_SWAPPED = bytes("{\"swapped\":false}");
    private static final byte[] ABSENT = bytes("{\"value\":null}");
    private static final byte[] DONE = bytes("{\"done\":true}");
    private static final byte[] EXPIRED = bytes("{\"expired\":true}");
    private static final byte[] LEADERLESS = bytes("{\"leader\":null}");

    /** Converts a node's reply. */
    static ClientAnswer to(Reply reply) {
        return switch (reply) {
            case Reply.Answered(Result result) -> answered(result);
            case Reply.NotLeader(var leader) ->
                new ClientAnswer(
                        421,
                        leader.map(NodeId::toString)
                                .map(name -> JsonText.member("leader", name))
                                .orElse(LEADERLESS),
                        Outcome.REDIRECTED);
            case Reply.Refused(String reason) ->
                new ClientAnswer(503, JsonText.member("refused", reason), Outcome.REFUSED);
        };
    }

    /** Returns the refusal of a halted node. It is marked, because a run's own clients must not take it for a sign of life. */
    static ClientAnswer halted(String reason) {
        byte[] body = Plans.json()
                .writeValueAsBytes(
                        Plans.json().createObjectNode().put("refused", reason).put("halted", true));
        return new ClientAnswer(503, body, Outcome.REFUSED);
    }

    /** Returns an answer for a request that may or may not take effect. */
    static ClientAnswer unknown(String why) {
        return new ClientAnswer(504, JsonText.member("unknown", why), Outcome.UNKNOWN);
    }

    private static ClientAnswer answered(Result result) {
        return switch (result) {
            case KeyValueResult.Stored stored -> new ClientAnswer(200, STORED, Outcome.ANSWERED);
            case KeyValueResult.Compared(boolean swapped) ->
                new ClientAnswer(200, swapped ? SWAPPED : NOT_SWAPPED, Outcome.ANSWERED);
            case KeyValueResult.Found(var value) ->
                new ClientAnswer(
                        200, value.map(found -> JsonText.member("value", found)).orElse(ABSENT), Outcome.ANSWERED);
            case Administration.Done done -> new ClientAnswer(200, DONE, Outcome.ANSWERED);
            case Sessions.Expired expired -> new ClientAnswer(410, EXPIRED, Outcome.EXPIRED);
            case UnknownOutcome(String reason) ->
                new ClientAnswer(502, JsonText.member("unknown", reason), Outcome.UNKNOWN);
            default -> throw new IllegalStateException("not a result of a client's request: " + result);
        };
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
