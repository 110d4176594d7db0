package dev.drydock.program.node;

import dev.drydock.program.service.ProgramService;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.scenario.program.ProgramMessage;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message of Maelstrom's protocol. Its body is held as text, because a trial keeps all messages.
 *
 * @param src whatever the sender wrote; a node that forwards a request may leave the client's id there
 * @param body a JSON object on one line
 * @param asked what a service's reply answers; empty for other messages. No program sees it
 */
public record Envelope(String src, String dest, String body, Optional<Asked> asked) implements ProgramMessage {
    /** Numbers reach their receiver as they were written. */
    static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .recyclerPool(JsonRecyclerPools.threadLocalPool())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final ObjectReader READER = JSON.readerFor(JsonNode.class);
    private static final ObjectWriter WRITER = JSON.writerFor(ObjectNode.class);
    private static final Set<String> FIELDS = Set.of("id", "src", "dest", "body");
    private static final int AROUND_BODY = 32;
    private static final int LONGEST_VALUE = 24;
    private static final int LONGEST_BRIEF = 100;

    /**
     * A request to a service.
     *
     * @param remark a clause on what the reply hides; may be empty
     */
    public record Asked(Envelope request, String remark) {}

    public Envelope(String src, String dest, String body) {
        this(src, dest, body, Optional.empty());
    }

    /** Returns this message as a service's reply to a request. */
    Envelope answering(Envelope request, String remark) {
        return new Envelope(src, dest, body, Optional.of(new Asked(request, remark)));
    }

    /** Returns a message with this body. */
    public static Envelope of(String src, String dest, ObjectNode body) {
        return new Envelope(src, dest, WRITER.writeValueAsString(body));
    }

    /** Returns a new body of a type. */
    public static ObjectNode body(String type) {
        return JSON.createObjectNode().put("type", type);
    }

    /**
     * Reads a line of a program's standard output.
     *
     * @throws Violation if it is no message
     */
    static Envelope parse(String line) {
        JsonNode message;
        try {
            message = READER.readTree(line);
        } catch (JacksonException | NumberFormatException e) {
            throw new Violation("printed a line that is not JSON. Standard output must have one whole message on each"
                    + " line; send logs to standard error");
        }
        for (String field : new String[] {"src", "dest"}) {
            if (!message.path(field).isString()) {
                throw noMessage("no string " + field);
            }
        }
        if (!(message.path("body") instanceof ObjectNode body)) {
            throw noMessage("no object body");
        }
        for (String field : message.propertyNames()) {
            if (!FIELDS.contains(field)) {
                throw noMessage("the field " + ShortText.start(field, LONGEST_VALUE) + " outside its body");
            }
        }
        if (message.has("id") && !message.get("id").isIntegralNumber()) {
            throw noMessage("an id that is not an integer");
        }
        return of(message.get("src").asString(), message.get("dest").asString(), body);
    }

    private static Violation noMessage(String lack) {
        return new Violation("printed JSON that is not a message: it has " + lack + ". A message looks like"
                + " {\"src\": \"n1\", \"dest\": \"c1\", \"body\": {\"type\": ...}}");
    }

    /** Returns a copy of the body. */
    public ObjectNode fields() {
        return (ObjectNode) READER.readTree(body);
    }

    /**
     * Returns the line for a program's standard input. Maelstrom numbers its messages, and some programs expect that.
     * Only ids that exist get here, and they need no escapes.
     */
    String line(long id) {
        return "{\"id\":" + id + ",\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
    }

    /** Returns the {@link #content}, and of a service's reply also the service and its remark. */
    public String brief() {
        return ProgramService.named(src).map(service -> "from " + src + ": ").orElse("")
                + content()
                + asked.map(Asked::remark)
                        .filter(text -> !text.isEmpty())
                        .map(text -> " (" + text + ")")
                        .orElse("");
    }

    /** Returns the type and the fields for people, such as {@code request_vote term=2}. */
    public String content() {
        ObjectNode fields = fields();
        StringJoiner text = new StringJoiner(" ");
        text.add(fields.path("type").isString() ? fields.remove("type").asString() : "message");
        fields.remove("msg_id");
        fields.remove("in_reply_to");
        fields.properties().forEach(field -> text.add(field.getKey() + "=" + brief(field.getValue())));
        return ShortText.start(text.toString().replaceAll("\\p{Cc}", " "), LONGEST_BRIEF);
    }

    private static String brief(JsonNode value) {
        String text = value.isString() ? value.asString() : value.toString();
        return value.isArray() && text.length() > LONGEST_VALUE
                ? "[" + value.size() + (value.size() == 1 ? " item]" : " items]")
                : ShortText.start(text, LONGEST_VALUE);
    }

    @Override
    public Optional<ServiceCall> call() {
        return asked.map(it -> new ServiceCall(src, it.request().content(), content(), it.remark()));
    }

    @Override
    public int bytes() {
        return AROUND_BODY + body.length();
    }

    @Override
    public String toString() {
        return body;
    }
}
