package dev.drydock.cli.check;

import dev.drydock.cli.check.DrawnHistory.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The ways to write a {@link DrawnHistory}. */
enum DrawnFormat {
    /** Events without times. */
    LINES,
    /** Events sorted by time, so that the lines break ties. */
    SORTED,
    /** Events of one process after the other, with times. */
    JOINED,
    /** Events of one process after the other, with indexes. */
    INDEXED,
    /** Jepsen's log, as text or as the messages of a JSON log. */
    LOG,
    FLAT,
    PORCUPINE;

    private record Event(Op op, boolean begins, int time) {}

    /** Returns the file. If it orders the events at equal times, the operations get those positions as their times. */
    String write(DrawnHistory history, String syntax) {
        boolean json = switch (syntax) {
            case "JSON" -> true;
            case "EDN" -> false;
            default -> throw new AssertionError("this test must learn to write " + syntax);
        };
        List<String> lines = this == FLAT || this == PORCUPINE
                ? history.ops.stream().map(op -> text(whole(op, history), json)).toList()
                : events(history, json);
        return this != LOG && history.oneIn(3) ? "[" + String.join(",\n", lines) + "]" : String.join("\n", lines);
    }

    private Map<String, Object> whole(Op op, DrawnHistory history) {
        Map<String, Object> input = fields("f", op.function, "key", op.key, "value", op.input);
        Map<String, Object> all = fields("process", op.process);
        boolean endless = op.type.equals("info") && history.oneIn(2);
        Integer end = endless ? null : op.end;
        if (this == FLAT) {
            all.putAll(input);
            all.putAll(fields("start", op.start, "end", end, "result", op.output, "error", op.error));
        } else {
            all.putAll(fields(
                    "Input",
                    input,
                    "Call",
                    op.start,
                    "Return",
                    end,
                    "Output",
                    fields("value", op.output, "err", op.error)));
        }
        boolean implied = switch (op.type) {
            case "fail" -> op.error != null && !op.error.equals("timeout");
            case "info" -> endless || op.error != null;
            default -> true;
        };
        if (!implied || history.oneIn(3)) {
            all.put("status", op.type);
        }
        return all;
    }

    private List<String> events(DrawnHistory history, boolean json) {
        List<Event> joined = new ArrayList<>();
        history.ops.forEach(op -> joined.addAll(List.of(new Event(op, true, op.start), new Event(op, false, op.end))));
        List<Event> sorted =
                joined.stream().sorted(Comparator.comparingInt(Event::time)).toList();
        if (this != JOINED || joined.equals(sorted)) {
            for (Op op : history.ops) {
                op.start = sorted.indexOf(new Event(op, true, op.start));
                op.end = sorted.indexOf(new Event(op, false, op.end));
            }
        }
        // Pairs of a key and a value are recognised by an invocation without a value.
        boolean inPairs = (this == LOG || history.oneIn(2))
                && history.ops.stream()
                        .anyMatch(op -> op.key != null && op.input == null && !op.function.equals("delete"));
        if (this == LOG && !inPairs) {
            history.ops.forEach(op -> op.key = history.model.equals("kv") ? op.key : null);
        }
        return (this == JOINED || this == INDEXED ? joined : sorted)
                .stream().map(event -> line(event, inPairs, json)).toList();
    }

    private String line(Event event, boolean inPairs, boolean json) {
        Op op = event.op();
        String type = event.begins() ? "invoke" : op.type;
        String error = event.begins() ? null : op.error;
        Object value = type.equals("ok") ? op.output : op.input;
        value = op.key != null && (inPairs || this == LOG) ? Arrays.asList(op.key, value) : value;
        if (this == LOG) {
            String line = op.process + " :" + type + " :" + op.function + " " + text(value, false)
                    + (error == null ? "" : " :" + error);
            return json ? text(fields("message", line), true) : "INFO  jepsen.util - " + line;
        }
        Map<String, Object> all = fields("process", op.process, "type", type, "f", op.function, "error", error);
        all.putAll(fields("key", inPairs ? null : op.key, "time", this == LINES ? null : event.time()));
        all.put("value", value);
        if (this == INDEXED) {
            all.put("index", event.begins() ? op.start : op.end);
        }
        return text(all, json);
    }

    private static Map<String, Object> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (namesAndValues[i + 1] != null) {
                fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return fields;
    }

    private static String text(Object value, boolean json) {
        return switch (value) {
            case null -> json ? "null" : "nil";
            case String word ->
                !json && word.matches("[A-Za-z-]+") ? ":" + word : '"' + word.replace("\"", "\\\"") + '"';
            case List<?> list ->
                list.stream().map(each -> text(each, json)).collect(Collectors.joining(json ? ", " : " ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(each -> text(each.getKey(), json) + (json ? ": " : " ") + text(each.getValue(), json))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
    }
}
