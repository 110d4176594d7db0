package dev.drydock.live.load;

import dev.drydock.live.plan.Plans;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Sessions;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the answers of a node's client port. */
public final class NodeReplies {
    private static final Reply EXPIRED = new Reply.Answered(new Sessions.Expired());

    private NodeReplies() {}

    /**
     * Returns the reply in an answer; empty if it is invalid or the node has halted, which count as no answer.
     *
     * @param status of HTTP
     * @param result reads the result from the body of a successful request
     */
    public static Optional<Reply> read(int status, byte[] body, Function<JsonNode, Optional<? extends Result>> result) {
        try {
            JsonNode json = Plans.json().readTree(body);
            return switch (status) {
                case 200 -> result.apply(json).map(Reply.Answered::new);
                case 410 ->
                    Optional.of(EXPIRED).filter(reply -> json.path("expired").asBoolean(false));
                case 421 ->
                    json.isObject() ? Optional.of(new Reply.NotLeader(node(json.path("leader")))) : Optional.empty();
                case 502 -> json.path("unknown").stringValueOpt().map(Reply::unknown);
                case 503 ->
                    json.path("refused")
                            .stringValueOpt()
                            .filter(any -> !json.has("halted"))
                            .map(Reply.Refused::new);
                default -> Optional.empty();
            };
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private static Optional<NodeId> node(JsonNode leader) {
        String name = leader.asString("");
        return name.matches("n[1-9]\\d{0,5}")
                ? Optional.of(new NodeId(Integer.parseInt(name.substring(1))))
                : Optional.empty();
    }
}
