package dev.drydock.report.monitor;

import dev.drydock.record.monitor.Metric;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes signals in the text format of OpenMetrics 1.0: each metric in one piece, each series in order of time, times in seconds. */
final class OpenMetrics {
    private static final long MILLI = 1_000_000;

    private final Writer out;
    private final long startMillis;
    private final long stepNanos;

    /** @param startMillis the moment that time 0 becomes, since 1970 */
    OpenMetrics(Writer out, long startMillis, long stepNanos) {
        this.out = out;
        this.startMillis = startMillis;
        this.stepNanos = stepNanos;
    }

    /** Returns the metrics that trials have, in the order in which they are written. */
    static Set<Metric> metrics(List<TrialSignals> trials) {
        Set<Metric> metrics = EnumSet.noneOf(Metric.class);
        trials.forEach(trial -> trial.signals().forEach(signal -> metrics.add(signal.metric())));
        return metrics;
    }

    void write(List<TrialSignals> trials) throws IOException {
        for (Metric metric : metrics(trials)) {
            out.write("# TYPE " + metric.family() + " " + metric.type().name().toLowerCase(Locale.ROOT) + "\n");
            if (metric.family().endsWith("_seconds")) {
                out.write("# UNIT " + metric.family() + " seconds\n");
            }
            out.write("# HELP " + metric.family() + " " + escaped(metric.help()) + "\n");
            for (TrialSignals trial : trials) {
                for (Signal signal : trial.signals()) {
                    if (signal.metric() == metric) {
                        write(trial, signal);
                    }
                }
            }
        }
        out.write("# EOF\n");
        out.flush();
    }

    private void write(TrialSignals trial, Signal signal) throws IOException {
        List<String> names =
                signal.lines().stream().map(line -> name(trial, signal, line)).toList();
        for (long nanos : trial.moments(signal, stepNanos).toArray()) {
            String seconds = BigDecimal.valueOf(startMillis + nanos / MILLI, 3)
                    .stripTrailingZeros()
                    .toPlainString();
            for (int i = 0; i < names.size(); i++) {
                out.write(names.get(i) + " "
                        + number(signal.lines().get(i).value().applyAsDouble(nanos)) + " " + seconds + "\n");
            }
        }
    }

    private static String name(TrialSignals trial, Signal signal, Signal.Line line) {
        List<String> labels = new ArrayList<>(List.of("job", RunLabels.JOB));
        trial.labels().forEach((name, value) -> labels.addAll(List.of(name, value)));
        labels.addAll(signal.labels());
        labels.addAll(line.labels());
        return IntStream.range(0, labels.size() / 2)
                .mapToObj(i -> labels.get(2 * i) + "=\"" + escaped(labels.get(2 * i + 1)) + "\"")
                .collect(Collectors.joining(",", signal.metric().queried() + line.suffix() + "{", "}"));
    }

    /** The format has no escapes for other control characters, and Prometheus refuses some, so they become spaces. */
    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replaceAll("\\p{Cntrl}", " ");
    }

    private static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
