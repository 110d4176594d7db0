package dev.drydock.scenario.data;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The name of a series of Prometheus: {@code metric{label="value"}} or {@code {"metric","label"="value"}}.
 *
 * @param metric empty in the result of a query
 * @param labels with their values as written, including escapes
 */
record MetricName(String metric, SortedMap<String, String> labels) {
    private static final String NAME = "__name__";

    /** A name, and the word after it, which may be empty. */
    record Sample(MetricName name, String value) {}

    /** Parses the start of a line; empty if it does not start with a name. */
    static Optional<Sample> at(String line) {
        int at = word(line, 0);
        String metric = line.substring(0, at);
        SortedMap<String, String> labels = new TreeMap<>();
        at = blank(line, at);
        if (line.startsWith("{", at)) {
            at = labels(line, blank(line, at + 1), labels);
            metric = labels.containsKey(NAME) ? labels.remove(NAME) : metric;
        }
        if (at <= 0) {
            return Optional.empty();
        }
        int from = blank(line, at);
        int end = from;
        while (end < line.length() && line.charAt(end) > ' ') {
            end++;
        }
        return Optional.of(new Sample(new MetricName(metric, labels), line.substring(from, end)));
    }

    /** Reads labels, and returns the position after their closing brace; -1 if they are malformed. */
    private static int labels(String line, int from, SortedMap<String, String> labels) {
        int at = from;
        while (!line.startsWith("}", at)) {
            boolean quoted = line.startsWith("\"", at);
            int end = quoted ? string(line, at) : word(line, at);
            if (end == at) {
                return -1;
            }
            String name = quoted ? line.substring(at + 1, end - 1) : line.substring(at, end);
            at = blank(line, end);
            if (line.startsWith("=", at)) {
                int value = blank(line, at + 1);
                end = string(line, value);
                if (end == value) {
                    return -1;
                }
                labels.put(name, line.substring(value + 1, end - 1));
                at = blank(line, end);
            } else if (!quoted || labels.put(NAME, name) != null) {
                return -1;
            }
            at = line.startsWith(",", at) ? blank(line, at + 1) : at;
        }
        return at + 1;
    }

    /** Returns the position after a text in quotes, or the given one if none starts there. */
    private static int string(String line, int from) {
        int at = from + 1;
        while (at < line.length() && line.charAt(at) != '"') {
            at += line.charAt(at) == '\\' ? 2 : 1;
        }
        return line.startsWith("\"", from) && at < line.length() ? at + 1 : from;
    }

    private static int word(String line, int from) {
        int at = from;
        while (at < line.length()
                && (Character.isLetterOrDigit(line.charAt(at)) || "_:.".indexOf(line.charAt(at)) >= 0)) {
            at++;
        }
        return at;
    }

    private static int blank(String line, int from) {
        int at = from;
        while (at < line.length() && line.charAt(at) <= ' ') {
            at++;
        }
        return at;
    }

    /** The name of the histogram to which a line belongs: without the suffix and the label {@code le}. */
    MetricName ofHistogram(String suffix) {
        SortedMap<String, String> others = new TreeMap<>(labels);
        others.remove("le");
        return new MetricName(
                metric.endsWith(suffix) ? metric.substring(0, metric.length() - suffix.length()) : metric, others);
    }

    /** True if another series has this metric, if there is one, and all of these labels. */
    boolean selects(MetricName other) {
        return (metric.isEmpty() || metric.equals(other.metric))
                && labels.entrySet().stream()
                        .allMatch(label -> label.getValue().equals(other.labels.getOrDefault(label.getKey(), "")));
    }

    String written() {
        return labels.isEmpty()
                ? metric
                : labels.entrySet().stream()
                        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                        .collect(Collectors.joining(",", metric + "{", "}"));
    }
}
