package dev.drydock.live.load;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.JsonNode;

/** Converts requests to a node's client port, and its answers: JSON over HTTP. */
final class KeyValueWire {
    private static final Result STORED = new KeyValueResult.Stored();
    private static final Result ABSENT = new KeyValueResult.Found(Optional.empty());

    private KeyValueWire() {}

    /**
     * The content of a request.
     *
     * @param expected value for a compare and set; otherwise null
     * @param value to write; null for a read
     */
    record KeyValueRequest(Kind kind, long session, long sequence, String key, String expected, String value) {
        /** Returns the size that the simulator gives it. */
        int bytes() {
            KeyValueCommand command = switch (kind) {
                case READ -> new KeyValueCommand.Get(key);
                case WRITE -> new KeyValueCommand.Put(key, value);
                case CAS -> new KeyValueCommand.Cas(key, expected, value);
            };
            return new ClientRequest(new RequestId(session, sequence), command).bytes();
        }

        /** Returns the size that the simulator gives a reply to it. */
        int bytesOf(Reply reply) {
            return new ClientReply(new RequestId(session, sequence), reply).bytes();
        }
    }

    /** A request to a node. */
    abstract static class Request extends OutgoingRequest {
        private final Kind kind;

        Request(KeyValueRequest asked, long deadline) {
            super("POST", path(asked.kind()), HeaderText.json(), body(asked), deadline);
            this.kind = asked.kind();
        }

        /** Handles the node's reply. */
        abstract void received(Reply reply);

        @Override
        public final void answered(int status, Headers headers, byte[] body) {
            reply(kind, status, body).ifPresent(this::received);
        }
    }

    private static byte[] body(KeyValueRequest asked) {
        StringBuilder json = new StringBuilder(
                64 + (asked.value() == null ? 0 : asked.value().length()));
        json.append("{\"session\":")
                .append(asked.session())
                .append(",\"sequence\":")
                .append(asked.sequence());
        member(json, "key", asked.key());
        member(json, "expected", asked.expected());
        member(json, "value", asked.value());
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String path(Kind kind) {
        return switch (kind) {
            case READ -> "/kv/get";
            case WRITE -> "/kv/put";
            case CAS -> "/kv/cas";
        };
    }

    private static void member(StringBuilder json, String name, String value) {
        if (value != null) {
            json.append(",\"").append(name).append("\":\"");
            JsonStringEncoder.getInstance().quoteAsString(value, json);
            json.append('"');
        }
    }

    /** Reads the reply to a request of this kind; empty if it is invalid, which counts as no answer. */
    static Optional<Reply> reply(Kind kind, int status, byte[] body) {
        return NodeReplies.read(status, body, json -> result(kind, json));
    }

    private static Optional<? extends Result> result(Kind kind, JsonNode json) {
        return switch (kind) {
            case READ -> {
                JsonNode value = json.path("value");
                if (value.isString()) {
                    yield Optional.of(new KeyValueResult.Found(Optional.of(value.stringValue())));
                }
                yield Optional.of(ABSENT)
                        .filter(result -> json.isObject() && (value.isNull() || value.isMissingNode()));
            }
            case WRITE ->
                Optional.of(STORED).filter(result -> json.path("stored").asBoolean(false));
            case CAS -> json.path("swapped").booleanValueOpt().map(KeyValueResult.Compared::new);
        };
    }
}
