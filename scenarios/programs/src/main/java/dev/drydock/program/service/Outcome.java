package dev.drydock.program.service;

import dev.drydock.protocol.text.ShortText;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a request does to one value of its key.
 *
 * @param reply its body, without {@code in_reply_to}
 * @param written the key's new value; empty if it writes none
 */
record Outcome(ObjectNode reply, Optional<JsonNode> written) {
    private static final int LONGEST_VALUE = 40;
    private static final int NOT_SUPPORTED = 10;
    private static final int NO_SUCH_KEY = 20;
    private static final int PRECONDITION_FAILED = 22;

    /** Returns the outcome of a read, write or cas, given the value that it meets; empty for a key without one. */
    static Outcome of(ObjectNode request, Optional<JsonNode> value) {
        return switch (type(request)) {
            case "read" ->
                value.map(found -> new Outcome(body("read_ok").set("value", found), Optional.empty()))
                        .orElseGet(Outcome::noSuchKey);
            case "write" -> new Outcome(body("write_ok"), Optional.of(field(request, "value")));
            case "cas" -> cas(request, value);
            default -> new Outcome(unsupported("read, write or cas"), Optional.empty());
        };
    }

    private static Outcome cas(ObjectNode request, Optional<JsonNode> value) {
        JsonNode from = field(request, "from");
        JsonNode creates = field(request, "create_if_not_exists");
        if (value.isEmpty() && (creates.isNull() || (creates.isBoolean() && !creates.booleanValue()))) {
            return noSuchKey();
        } else if (value.isPresent() && !value.get().equals(from)) {
            return new Outcome(
                    error(PRECONDITION_FAILED, "current value " + edn(value.get()) + " is not " + edn(from)),
                    Optional.empty());
        }
        return new Outcome(body("cas_ok"), Optional.of(field(request, "to")));
    }

    /** Writes a value as Maelstrom does in the text of an error, which some programs parse. */
    private static String edn(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(Outcome::edn).collect(Collectors.joining(" ", "[", "]"));
        } else if (value.isObject()) {
            return value.properties().stream()
                    .map(each -> JsonNodeFactory.instance.stringNode(each.getKey()) + " " + edn(each.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value.isNull() ? "nil" : value.toString();
    }

    /** Returns the remark on a request that met the newest value: only a write does not say what it replaces. */
    static String overwritten(ObjectNode request, Optional<JsonNode> value) {
        return type(request).equals("write") && value.isPresent() ? "that overwrites the value " + shown(value) : "";
    }

    /** Returns a value for a remark. */
    static String shown(Optional<JsonNode> value) {
        return value.map(found -> ShortText.start(found.toString(), LONGEST_VALUE))
                .orElse("none");
    }

    /** The text is the protocol's name of the error, for which some programs look in place of its code. */
    private static Outcome noSuchKey() {
        return new Outcome(error(NO_SUCH_KEY, "key does not exist"), Optional.empty());
    }

    static ObjectNode unsupported(String types) {
        return error(NOT_SUPPORTED, "the type of a request to this service must be " + types);
    }

    private static ObjectNode error(int code, String text) {
        return body("error").put("code", code).put("text", text);
    }

    static ObjectNode body(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    static String type(ObjectNode request) {
        return request.path("type").isString() ? request.get("type").asString() : "";
    }

    /** Returns a field; a missing one is null, which is a key or a value like any other. */
    static JsonNode field(ObjectNode request, String name) {
        return request.has(name) ? request.get(name) : NullNode.getInstance();
    }
}
