package dev.drydock.report.sweep;

import dev.drydock.record.Amount;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.LineChart;
import dev.drydock.verdict.SweptAxis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The curves of an axis that share one figure.
 *
 * @param shared the settings that they have in common and other panels do not; empty if there are none
 * @param part which part of the curves with those settings it holds; empty if all
 * @param curves the variants of each, by its name
 */
record Panel(String shared, String part, Map<String, List<VariantRecord>> curves) {

    /** Divides the lines of an axis among as few figures as stay readable. Keys with names share a figure first. */
    static List<Panel> of(SweptAxis axis, Function<SortedMap<String, String>, String> names) {
        List<String> inside = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        for (String key : axis.rest().stream()
                .sorted(Comparator.comparing(key -> isNumber(axis, key)))
                .toList()) {
            inside.add(key);
            if (inside.size() > 1 && grouped(axis, inside).size() > LineChart.MOST_LINES) {
                outside.add(inside.removeLast());
            }
        }
        List<Panel> panels = new ArrayList<>();
        grouped(axis, outside).forEach((shared, lines) -> {
            int parts = (lines.size() + LineChart.MOST_LINES - 1) / LineChart.MOST_LINES;
            for (int i = 0; i < parts; i++) {
                int from = i * lines.size() / parts;
                int until = (i + 1) * lines.size() / parts;
                Map<String, List<VariantRecord>> curves = new LinkedHashMap<>();
                for (SweptAxis.Line line : lines.subList(from, until)) {
                    String name = names.apply(SweptAxis.only(line.settings(), inside));
                    curves.put(name.isEmpty() && lines.size() > 1 ? "as written" : name, line.variants());
                }
                String part = parts == 1 ? "" : "curves " + (from + 1) + " to " + until + " of " + lines.size();
                panels.add(new Panel(names.apply(shared), part, curves));
            }
        });
        return panels;
    }

    private static boolean isNumber(SweptAxis axis, String key) {
        return axis.lines().stream()
                .allMatch(line ->
                        Amount.parse(line.settings().getOrDefault(key, "")).isPresent());
    }

    private static Map<SortedMap<String, String>, List<SweptAxis.Line>> grouped(SweptAxis axis, List<String> keys) {
        return SweptAxis.grouped(axis.lines(), SweptAxis.Line::settings, keys);
    }

    /** Returns what distinguishes it from the other panels; empty if it is the only one. */
    String label() {
        return shared.isEmpty() || part.isEmpty() ? shared + part : shared + ", " + part;
    }
}
