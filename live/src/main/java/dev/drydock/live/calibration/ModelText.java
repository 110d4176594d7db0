package dev.drydock.live.calibration;

import dev.drydock.live.calibration.Calibration.Entry;
import dev.drydock.live.calibration.Calibration.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes a model file: keys of a scenario in YAML, with comments on the quality of each fit. */
public final class ModelText {
    private ModelText() {}

    /**
     * Returns the text of the file.
     *
     * @param source the run to which it was fitted, in a few words
     */
    public static String of(Result result, String source) {
        StringBuilder text = new StringBuilder();
        text.append("# Measured in a live run: ").append(oneLine(source)).append(".\n");
        text.append("# Use it with `model: FILE` in a scenario or with the option --model FILE; these values"
                + " replace those of\n");
        text.append("# the scenario. A Kolmogorov-Smirnov distance of 0 is a perfect fit. A lower AIC is better.\n");
        result.missing().forEach(each -> text.append("# ").append(oneLine(each)).append('\n'));
        quality(result).forEach(line -> text.append("# ").append(line).append('\n'));
        Map<String, Object> tree = new LinkedHashMap<>();
        result.entries().forEach(entry -> put(tree, entry.path().split("\\."), 0, entry));
        text.append('\n');
        print(tree, "", text);
        return text.toString();
    }

    /** Returns the lines of a table that compares the fitted costs with each load; none if no costs were fitted. */
    public static List<String> quality(Result result) {
        List<String> lines = new ArrayList<>();
        for (Calibration.Check check : result.checks()) {
            lines.add(String.format(
                    Locale.ROOT, "%-44s %9s %9s", "Fit to " + oneLine(check.label()), "measured", "model"));
            row(lines, check, "operations per second", "%,9.0f", Performance::throughput);
            row(lines, check, "median latency, ms", "%,9.2f", each -> each.medianNanos() / 1e6);
            row(lines, check, "leader CPU per operation, ms", "%9.3f", each -> each.leaderNanos() / 1e6);
            row(lines, check, "follower CPU per operation, ms", "%9.3f", each -> each.followerNanos() / 1e6);
            row(lines, check, "syncs per node and operation", "%9.2f", Performance::syncs);
        }
        return lines;
    }

    private static void row(
            List<String> lines,
            Calibration.Check check,
            String title,
            String format,
            ToDoubleFunction<Performance> figure) {
        double measured = figure.applyAsDouble(check.measured());
        double simulated = figure.applyAsDouble(check.simulated());
        if (measured > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  %-42s " + format + " " + format + " %+5d %%",
                    title,
                    measured,
                    simulated,
                    Math.round(100 * (simulated / measured - 1))));
        }
    }

    @SuppressWarnings("unchecked") // The tree is made here.
    private static void put(Map<String, Object> tree, String[] steps, int at, Entry entry) {
        if (at == steps.length - 1) {
            tree.put(steps[at], entry);
        } else {
            put(
                    (Map<String, Object>) tree.computeIfAbsent(steps[at], name -> new LinkedHashMap<String, Object>()),
                    steps,
                    at + 1,
                    entry);
        }
    }

    private static void print(Map<?, ?> tree, String indent, StringBuilder text) {
        tree.forEach((key, value) -> {
            if (value instanceof Entry entry) {
                comments(entry, indent, text);
                text.append(indent).append(key).append(": ");
                text.append(flow(entry.value())).append('\n');
            } else {
                text.append(indent).append(key).append(":\n");
                print((Map<?, ?>) value, indent + "  ", text);
            }
        });
    }

    private static void comments(Entry entry, String indent, StringBuilder text) {
        if (entry.fitted().isEmpty()) {
            text.append(indent).append("# ").append(entry.about()).append(".\n");
            return;
        }
        Fitted fitted = entry.fitted().get();
        text.append(indent).append(String.format(Locale.ROOT, "# %,d %s: ", fitted.count(), entry.about()));
        text.append(fitted.chosen().family()).append(".\n");
        text.append(indent).append("#   Standard error of the mean: " + fitted.errorPercent() + " %.\n");
        List<CandidateFit> tried = fitted.candidates();
        if (tried.size() > 1) {
            text.append(indent)
                    .append("#   ")
                    .append(tried.stream().map(ModelText::goodness).collect(Collectors.joining("; ")))
                    .append('\n');
        }
    }

    private static String goodness(CandidateFit candidate) {
        return String.format(
                Locale.ROOT, "%s: distance %.3f, AIC %.0f", candidate.family(), candidate.distance(), candidate.aic());
    }

    private static String flow(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + flow(entry.getValue()))
                    .collect(Collectors.joining(", ", "{ ", " }"));
        }
        return value instanceof List<?> list
                ? list.stream().map(ModelText::flow).collect(Collectors.joining(", ", "[", "]"))
                : String.valueOf(value);
    }

    /** Removes line breaks, so that a text cannot end the comment that contains it. */
    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cntrl}\\u2028\\u2029\\u0085]", " ");
    }
}
