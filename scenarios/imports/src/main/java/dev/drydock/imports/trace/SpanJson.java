package dev.drydock.imports.trace;

import dev.drydock.imports.draft.InputFile;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Streams the JSON of OTLP and Jaeger into {@link Spans}. Both nest lists of spans in objects that say where they ran, and their
 * keys do not clash, so one reader serves both. Keys may come in any order.
 */
final class SpanJson {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(100).build())
            .build();

    /** Attributes that tell the instances of a service apart. */
    private static final List<String> INSTANCE = List.of(
            "service.instance.id", "k8s.pod.uid", "k8s.pod.name", "container.id", "host.name", "hostname", "ip");

    /** Excludes addresses and URLs, which some libraries give as the name of a peer. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]{0,62}");

    /** A kind of database may begin with its vendor, as in {@code aws.dynamodb}. */
    private static final Pattern DATABASE = Pattern.compile("(" + NAME + "\\.)?" + NAME);

    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{C}");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{11}=|[A-Za-z0-9+/]{22}==");

    private final JsonParser json;
    private final Spans spans;

    private record Source(TracedService service, int instance) {}

    private SpanJson(JsonParser json, Spans spans) {
        this.json = json;
        this.spans = spans;
    }

    /** Adds the spans of a file, which may hold several documents. Errors never quote it, as Jackson's would. */
    static void read(InputFile file, Spans spans) {
        int line = 0;
        try (InputStream in = file.open();
                JsonParser json = JSON.createParser(ObjectReadContext.empty(), in)) {
            try {
                new SpanJson(json, spans).documents();
            } finally {
                line = json.currentLocation().getLineNr();
            }
        } catch (IOException | JacksonException | InputException e) {
            throw file.at(line).error(reason(e));
        }
    }

    private static String reason(Exception e) {
        return switch (e) {
            case JacksonIOException io -> io.getCause().getMessage();
            case UnexpectedEndOfInputException cut ->
                "the JSON must be complete, but the file ends early: export it again, or remove an unfinished last line";
            case StreamConstraintsException large -> "a value is too long, or nested more than 100 levels deep";
            case JacksonException syntax ->
                "traces must be valid JSON, but this line is not: check its quotes, commas and brackets";
            default -> e.getMessage();
        };
    }

    private void documents() {
        while (json.nextToken() != null) {
            int first = spans.size;
            each(this::group);
            for (int span = first; span < spans.size; span++) {
                require(
                        spans.service[span] != null,
                        "spans must have a resource or a process that names their service");
                require(spans.trace[span] != 0, "spans must have a trace id");
            }
        }
    }

    /** Reads an object around spans: a document, a resource, a scope, or a trace of Jaeger. */
    private void group() {
        int first = spans.size;
        List<String> processIds = new ArrayList<>();
        Map<String, Source> sources = new HashMap<>();
        long[] trace = {0};
        fields(key -> {
            switch (key) {
                case "data",
                        "result",
                        "trace",
                        "batches",
                        "resourceSpans",
                        "scopeSpans",
                        "instrumentationLibrarySpans" -> each(this::group);
                case "spans" -> each(() -> processIds.add(span()));
                case "resource", "process" -> sources.put("", source());
                case "processes" -> fields(id -> sources.put(id, source()));
                case "traceID" -> trace[0] = id();
                default -> {}
            }
        });
        for (int span = first; span < spans.size; span++) {
            place(span, sources.get(span - first < processIds.size() ? processIds.get(span - first) : ""));
            if (spans.trace[span] == 0) {
                spans.trace[span] = trace[0];
            }
        }
    }

    private void place(int span, Source source) {
        if (source != null) {
            spans.service[span] = source.service;
            spans.instance[span] = source.instance;
        }
    }

    private Source source() {
        Map<String, String> values = new HashMap<>();
        fields(key -> {
            switch (key) {
                case "serviceName" -> values.put("service.name", text());
                case "attributes", "tags" -> attributes(values::put);
                default -> {}
            }
        });
        String instance = INSTANCE.stream()
                .filter(values::containsKey)
                .findFirst()
                .map(values::get)
                .orElse("");
        String name = values.getOrDefault("service.name", "");
        return new Source(
                spans.named(
                        name.isBlank()
                                ? "unknown_service"
                                : UNPRINTABLE.matcher(name).replaceAll("?")),
                instance.hashCode());
    }

    /** Reads a span, and returns the id of its process, which is empty in OTLP. */
    private String span() {
        int span = spans.add();
        String[] process = {""};
        long[] duration = {-1};
        fields(key -> {
            switch (key) {
                case "traceId", "traceID" -> spans.trace[span] = id();
                case "spanId", "spanID" -> spans.id[span] = id();
                case "parentSpanId", "parentSpanID" -> spans.parentId[span] = id();
                case "references" -> each(() -> reference(span));
                case "name", "operationName" -> spans.operation[span] = text().hashCode();
                case "kind" -> attribute(span, "span.kind", text().replace(".0", ""));
                case "startTimeUnixNano" -> spans.start[span] = time(key, 1);
                case "endTimeUnixNano" -> spans.end[span] = time(key, 1);
                case "startTime" -> spans.start[span] = time(key, 1000);
                case "duration" -> duration[0] = time(key, 1000);
                case "status" -> fields(part -> attribute(span, "otel.status_" + part, text()));
                case "attributes", "tags" -> attributes((name, value) -> attribute(span, name, value));
                case "processID" -> process[0] = text();
                case "process" -> place(span, json.hasToken(JsonToken.VALUE_NULL) ? null : source());
                default -> {}
            }
        });
        require(spans.id[span] != 0, "a span must have a span id");
        if (duration[0] >= 0) {
            spans.end[span] = spans.start[span] + duration[0];
        }
        return process[0];
    }

    /** Takes the first CHILD_OF as the parent, or else a FOLLOWS_FROM. */
    private void reference(int span) {
        long[] parent = {0};
        boolean[] follows = {false};
        fields(key -> {
            switch (key) {
                case "spanID" -> parent[0] = id();
                case "refType" -> follows[0] = text().equals("FOLLOWS_FROM");
                default -> {}
            }
        });
        if (spans.parentId[span] == 0 || spans.is(span, Spans.FOLLOWS)) {
            spans.parentId[span] = parent[0];
            spans.flags[span] = (byte) ((spans.flags[span] & ~Spans.FOLLOWS) | (follows[0] ? Spans.FOLLOWS : 0));
        }
    }

    private void attribute(int span, String name, String value) {
        switch (name) {
            case "span.kind" -> spans.mark(span, kind(value));
            case "error" -> spans.mark(span, value.equals("true") ? Spans.FAILED : 0);
            case "otel.status_code" ->
                spans.mark(span, value.equals("2") || value.endsWith("ERROR") ? Spans.FAILED : 0);
            case "server.address", "net.peer.name", "peer.hostname" -> spans.address[span] = value.hashCode();
            case "peer.service", "db.system", "db.system.name", "db.type" -> {
                if ((spans.peer[span] == null || name.equals("peer.service"))
                        && (name.equals("db.system.name") ? DATABASE : NAME)
                                .matcher(value)
                                .matches()) {
                    spans.peer[span] = spans.named(value);
                }
            }
            default -> {}
        }
    }

    private static int kind(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "2", "server", "span_kind_server" -> Spans.SERVER;
            case "3", "client", "span_kind_client" -> Spans.CLIENT;
            case "4", "producer", "span_kind_producer" -> Spans.PRODUCER;
            case "5", "consumer", "span_kind_consumer" -> Spans.CONSUMER;
            default -> 0;
        };
    }

    private void attributes(BiConsumer<String, String> action) {
        each(() -> {
            String[] pair = {"", ""};
            fields(key -> {
                if (key.equals("key")) {
                    pair[0] = text();
                } else if (key.equals("value") && json.hasToken(JsonToken.START_OBJECT)) {
                    fields(type -> pair[1] = text());
                } else if (key.equals("value")) {
                    pair[1] = text();
                }
            });
            action.accept(pair[0], pair[1]);
        });
    }

    /** Hashes an id, to the same number in hex and base64, and with or without leading zeros. */
    private long id() {
        String id = text();
        if (id.endsWith("=") && BASE64.matcher(id).matches()) {
            id = HexFormat.of().formatHex(Base64.getDecoder().decode(id));
        }
        long hash = 0;
        for (int i = 0; i < id.length(); i++) {
            hash = Spans.hash(hash, Character.toLowerCase(id.charAt(i)) - '0');
        }
        return hash;
    }

    /** Returns nanoseconds, or -1 for a number that cannot be a time. */
    private long time(String key, long unit) {
        String text = text();
        try {
            boolean whole = text.length() < 20 && text.indexOf('.') < 0 && text.indexOf('e') < 0;
            long time = whole ? Long.parseLong(text) : (long) Double.parseDouble(text);
            return time < 0 || time > Long.MAX_VALUE / 2 / unit ? -1 : time * unit;
        } catch (NumberFormatException e) {
            throw new InputException(key + " must be a number of " + (unit == 1 ? "nanoseconds" : "microseconds"));
        }
    }

    private String text() {
        return json.currentToken().isScalarValue() && !json.hasToken(JsonToken.VALUE_NULL) ? json.getString() : "";
    }

    /** Visits the values of an object, and skips those that the action does not read. */
    private void fields(Consumer<String> action) {
        if (json.hasToken(JsonToken.VALUE_NULL)) {
            return;
        }
        require(
                json.hasToken(JsonToken.START_OBJECT),
                "this value must be an object, as in the JSON of OTLP or Jaeger");
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            json.nextToken();
            action.accept(key);
            json.skipChildren();
        }
    }

    /** Visits the elements of a list, or a single value. */
    private void each(Runnable action) {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                action.run();
            }
        } else if (!json.hasToken(JsonToken.VALUE_NULL)) {
            action.run();
        }
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new InputException(rule);
        }
    }
}
