package dev.drydock.scenario.data;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The name of a series of Prometheus: {@code metric{label="value"}}.
 *
 * @param metric empty in the result of a query
 * @param labels with their values as written, including escapes
 */
record MetricName(String metric, SortedMap<String, String> labels) {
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
            int end = word(line, at);
            int equals = blank(line, end);
            int quote = blank(line, equals + 1);
            if (end == at || !line.startsWith("=", equals) || !line.startsWith("\"", quote)) {
                return -1;
            }
            int closing = quote + 1;
            while (closing < line.length() && line.charAt(closing) != '"') {
                closing += line.charAt(closing) == '\\' ? 2 : 1;
            }
            if (closing >= line.length()) {
                return -1;
            }
            labels.put(line.substring(at, end), line.substring(quote + 1, closing));
            at = blank(line, closing + 1);
            at = line.startsWith(",", at) ? blank(line, at + 1) : at;
        }
        return at + 1;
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
