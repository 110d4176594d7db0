package dev.drydock.program.node;

import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.workload.NumberSet;
import dev.drydock.protocol.workload.WorkloadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests that clients send to a program, and how their answers are read. */
enum Rpc {
    INIT("init", null),
    READ("read", "value"),
    WRITE("write", null),
    CAS("cas", null),
    ECHO("echo", "echo"),
    GENERATE("generate", "id"),
    TOPOLOGY("topology", null),
    BROADCAST("broadcast", null),
    READ_MESSAGES("read", "messages"),
    ADD("add", null),
    READ_ELEMENTS("read", "value"),
    READ_COUNTER("read", "value"),
    SEND("send", "offset"),
    POLL("poll", "msgs"),
    COMMIT_OFFSETS("commit_offsets", null),
    LIST_COMMITTED_OFFSETS("list_committed_offsets", "offsets"),
    TXN_OF_LISTS("txn", "txn"),
    TXN_OF_REGISTERS("txn", "txn");

    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;

    /** The codes of errors after which a request has certainly had no effect. All others leave that open. */
    private static final Set<Integer> DEFINITE = Set.of(1, 10, 11, 12, 14, 20, 21, 22, 30);

    private static final Set<String> OF_EVERY_ANSWER = Set.of("type", "msg_id", "in_reply_to");
    private static final int LONGEST_QUOTE = 80;

    private final String type;

    /** The field of the answer that has the result; null if there is none. */
    private final String field;

    Rpc(String type, String field) {
        this.type = type;
        this.field = field;
    }

    String type() {
        return type;
    }

    /**
     * Reads an answer.
     *
     * @throws Violation if it has the wrong type or fields
     */
    Reply reply(ObjectNode body) {
        JsonNode given = body.path("type");
        String name = given.isString() ? given.asString() : "";
        if (name.equals("error")) {
            return error(body);
        }
        if (!name.equals(type + "_ok")) {
            throw wrong(
                    given.isMissingNode() ? "no type" : "the type " + quoted(given),
                    "it must be " + type + "_ok or error");
        }
        if (field != null && !body.has(field)) {
            throw wrong("no field " + field, type + "_ok must have it");
        }
        if (this != INIT && body.has("msg_id") && !body.get("msg_id").isIntegralNumber()) {
            throw wrong("msg_id", body.get("msg_id"), "it must be an integer, or be left out");
        }
        for (String other : body.propertyNames()) {
            if (this != INIT && !other.equals(field) && !OF_EVERY_ANSWER.contains(other)) {
                throw wrong(
                        "the field " + ShortText.start(other, LONGEST_QUOTE),
                        "Maelstrom's protocol does not allow it in " + type + "_ok, so leave it out");
            }
        }
        return new Reply.Answered(result(field == null ? body : body.get(field)));
    }

    private Result result(JsonNode value) {
        return switch (this) {
            case INIT, TOPOLOGY, BROADCAST, ADD, COMMIT_OFFSETS -> new WorkloadResult.Acknowledged();
            case READ -> new KeyValueResult.Found(value.isNull() ? Optional.empty() : Optional.of(Numbers.text(value)));
            case WRITE -> new KeyValueResult.Stored();
            case CAS -> new KeyValueResult.Compared(true);
            case ECHO -> new WorkloadResult.Echoed(value.isString() ? value.asString() : value.toString());
            case GENERATE -> new WorkloadResult.Id(canonical(value));
            case READ_MESSAGES, READ_ELEMENTS -> values(value);
            case READ_COUNTER -> new WorkloadResult.Count(whole(value));
            case SEND -> new WorkloadResult.Offset(whole(value));
            case POLL -> LogFields.polled(value);
            case LIST_COMMITTED_OFFSETS -> LogFields.committed(value);
            case TXN_OF_LISTS, TXN_OF_REGISTERS -> TransactionFields.read(value, this);
        };
    }

    private long whole(JsonNode value) {
        if (!isWhole(value)) {
            throw wrong(field, value, "it must be an integer");
        }
        return value.longValue();
    }

    /** Go writes a slice without elements as null, which Maelstrom accepts. */
    private Result values(JsonNode list) {
        if (!list.isArray() && !list.isNull()) {
            throw wrong(field, list, "it must be a list");
        }
        LongStream.Builder numbers = LongStream.builder();
        List<String> others = new ArrayList<>();
        for (JsonNode each : list) {
            if (isWhole(each)) {
                numbers.add(each.longValue());
            } else {
                others.add(each.toString());
            }
        }
        return new WorkloadResult.Values(NumberSet.of(numbers.build().toArray()), others);
    }

    /** Returns true if a reply to a request without a result is no error. */
    static boolean isSuccess(Reply reply) {
        return reply.equals(new Reply.Answered(new WorkloadResult.Acknowledged()));
    }

    static boolean isWhole(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToLong();
    }

    /** Returns JSON text that does not depend on the order of keys. */
    private static String canonical(JsonNode value) {
        return Envelope.JSON.writeValueAsString(sorted(value));
    }

    private static Object sorted(JsonNode value) {
        if (value.isObject()) {
            TreeMap<String, Object> fields = new TreeMap<>();
            value.properties().forEach(each -> fields.put(each.getKey(), sorted(each.getValue())));
            return fields;
        }
        return value.isArray() ? value.valueStream().map(Rpc::sorted).toList() : value;
    }

    /** Go's library leaves out the code 0, so an error without a code is indefinite. */
    private Reply error(ObjectNode body) {
        JsonNode given = body.path("code");
        int code = given.isInt() ? given.intValue() : 0;
        if (this == READ && code == KEY_DOES_NOT_EXIST) {
            return new Reply.Answered(new KeyValueResult.Found(Optional.empty()));
        }
        if (this == CAS && (code == KEY_DOES_NOT_EXIST || code == PRECONDITION_FAILED)) {
            return new Reply.Answered(new KeyValueResult.Compared(false));
        }
        JsonNode text = body.path("text");
        String reason = "error " + (given.isMissingNode() ? "0" : quoted(given))
                + (text.isString()
                        ? ": " + ShortText.start(text.asString().replaceAll("\\p{Cc}", " "), LONGEST_QUOTE)
                        : "");
        return DEFINITE.contains(code) ? new Reply.Refused(reason) : Reply.unknown(reason);
    }

    /** Returns the violation of a rule by a part of an answer. */
    Violation wrong(String part, JsonNode given, String rule) {
        return wrong(part + " " + quoted(given), rule);
    }

    private Violation wrong(String given, String rule) {
        return new Violation("answered " + type + " with " + given + "; " + rule);
    }

    private static String quoted(JsonNode value) {
        return ShortText.start(value.toString(), LONGEST_QUOTE);
    }
}
