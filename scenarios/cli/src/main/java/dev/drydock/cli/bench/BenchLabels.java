package dev.drydock.cli.bench;

import dev.drydock.regression.Benchmark;
import dev.drydock.scenario.text.Visible;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Short names of benchmarks: class and method, such as {@code MapStep.steps}, with as much of the package as keeps them
 * distinct, and the parameters and modes that differ.
 */
final class BenchLabels {
    private final Map<Benchmark, String> labels = new HashMap<>();

    BenchLabels(Collection<Benchmark> all) {
        Map<String, String> names = names(all);
        all.forEach(each -> labels.put(each, label(each, names.get(each.name()), all)));
    }

    String of(Benchmark benchmark) {
        return labels.getOrDefault(benchmark, Visible.of(benchmark.name()));
    }

    /** Length of the longest label. */
    int width() {
        return labels.values().stream().mapToInt(String::length).max().orElse(0);
    }

    private static Map<String, String> names(Collection<Benchmark> all) {
        Map<String, String> names = new HashMap<>();
        Set<String> left = new HashSet<>();
        all.forEach(each -> left.add(each.name()));
        for (int parts = 2; !left.isEmpty(); parts++) {
            Map<String, Integer> uses = new HashMap<>();
            for (String name : left) {
                uses.merge(end(name, parts), 1, Integer::sum);
            }
            int kept = parts;
            left.removeIf(name -> {
                String end = end(name, kept);
                boolean unique = uses.get(end) == 1 || end.equals(name);
                if (unique) {
                    names.put(name, end);
                }
                return unique;
            });
        }
        return names;
    }

    /** Last parts of a name; scenario names are kept whole. */
    private static String end(String name, int parts) {
        if (!name.matches("[\\w$.]+") || ScenarioBenchmarks.isFile(name)) {
            return name;
        }
        int dot = name.length();
        for (int i = 0; i < parts && dot >= 0; i++) {
            dot = name.lastIndexOf('.', dot - 1);
        }
        return name.substring(dot + 1);
    }

    private static String label(Benchmark benchmark, String name, Collection<Benchmark> all) {
        List<Benchmark> alike = all.stream()
                .filter(each -> Benchmark.plain(each.name()).equals(Benchmark.plain(benchmark.name())))
                .toList();
        StringBuilder label = new StringBuilder(name);
        benchmark.params().forEach((param, value) -> {
            if (alike.stream().anyMatch(each -> !value.equals(each.params().get(param)))) {
                label.append(' ').append(param).append('=').append(value);
            }
        });
        if (alike.stream().anyMatch(each -> !each.mode().equals(benchmark.mode()))) {
            label.append(' ').append(benchmark.mode());
        }
        return Visible.of(label.toString());
    }
}
