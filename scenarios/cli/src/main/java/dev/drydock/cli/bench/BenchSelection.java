package dev.drydock.cli.bench;

import static java.util.function.Predicate.not;

import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.Counted;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The benchmarks and values of parameters that a file of counts and a command line choose together.
 *
 * @param accept whether the measured counts will be written to the file
 */
record BenchSelection(AcceptedCounts accepted, boolean accept, BenchFlags flags) {
    /** Returns true if everything in the file is measured. */
    boolean isWholeFile() {
        return flags.patterns().isEmpty() && !accepted.all().isEmpty();
    }

    /**
     * Returns JMH's part of the commands that accept these findings. A pattern with --accept would reset the parameters that
     * the file chose, so the benchmarks that differ are then named, with their values.
     *
     * @param jdk on which they were measured; only the whole file can move to another
     */
    List<List<String>> accepting(List<CountFinding> found, int jdk) {
        if (jdk != accepted.jdk() && !accepted.all().isEmpty()) {
            return List.of(flags.without("e"));
        } else if (isWholeFile()
                || !hasValuesOfFile()
                || found.stream()
                        .map(CountFinding::benchmark)
                        .allMatch(each -> each.isScenario() || each.params().isEmpty())) {
            return List.of(flags.words());
        }
        Map<String, List<String>> values = new LinkedHashMap<>();
        List<String> scenarios = new ArrayList<>();
        for (CountFinding finding : found) {
            Benchmark benchmark = finding.benchmark();
            if (finding instanceof CountFinding.Changed
                    || finding instanceof CountFinding.New
                    || finding instanceof CountFinding.Gone) {
                if (benchmark.isScenario()) {
                    scenarios.add(benchmark.name());
                } else {
                    values.putIfAbsent(BenchPatterns.exactly(benchmark), valuesOf(benchmark.name(), found));
                }
            }
        }
        if (values.isEmpty() && !scenarios.isEmpty()) {
            // Without a method beside them, --jar would be taken for the build of the scenarios.
            found.stream()
                    .map(CountFinding::benchmark)
                    .filter(not(Benchmark::isScenario))
                    .limit(1)
                    .forEach(method -> values.put(BenchPatterns.exactly(method), valuesOf(method.name(), found)));
        }
        Map<List<String>, List<String>> names = new LinkedHashMap<>();
        values.forEach((name, words) ->
                names.computeIfAbsent(words, any -> new ArrayList<>()).add(name));
        names.values().stream().limit(1).forEach(first -> first.addAll(scenarios));
        return names.entrySet().stream()
                .map(each -> Stream.of(each.getValue(), each.getKey(), flags.without())
                        .flatMap(List::stream)
                        .toList())
                .toList();
    }

    /**
     * Returns the flags that choose the file's values for the parameters that a method still has. A value with a comma can
     * only be an annotation's.
     */
    private List<String> valuesOf(String method, List<CountFinding> found) {
        Set<String> left = found.stream()
                .filter(not(CountFinding.Gone.class::isInstance))
                .map(CountFinding::benchmark)
                .filter(each -> each.name().equals(method))
                .flatMap(each -> each.params().keySet().stream())
                .map(param -> method + "." + param)
                .collect(Collectors.toSet());
        return params(methods()).entrySet().stream()
                .filter(each -> left.contains(each.getKey()))
                .filter(each -> each.getValue().stream().noneMatch(value -> value.contains(",")))
                .flatMap(each -> Stream.of(
                        "-p", each.getKey().substring(method.length() + 1) + "=" + String.join(",", each.getValue())))
                .toList();
    }

    /** Returns the name under which the file has a scenario, whose path may be typed in another way. */
    String spelling(String scenario) {
        List<String> names = accepted.all().stream()
                .filter(Counted::isScenario)
                .map(each -> each.benchmark().name())
                .toList();
        return names.contains(scenario)
                ? scenario
                : names.stream()
                        .filter(name -> FileTree.isSame(Path.of(name), Path.of(scenario)))
                        .findFirst()
                        .orElse(scenario);
    }

    /** Returns the keys that a command changes in a scenario, with the file's name for their model. */
    Map<String, String> spelling(String scenario, Map<String, String> keys) {
        Map<String, String> spelled = new LinkedHashMap<>(keys);
        spelled.computeIfPresent("model", (key, typed) -> {
            // The path of --set starts at the scenario.
            File model = new File(typed).exists() ? new File(typed) : new File(new File(scenario).getParent(), typed);
            return accepted.all().stream()
                    .filter(Counted::isScenario)
                    .flatMap(each -> Stream.ofNullable(each.benchmark().params().get(key)))
                    .filter(name -> model.isFile() && new File(name).isFile())
                    .filter(name -> FileTree.isSame(Path.of(name), model.toPath()))
                    .findFirst()
                    .orElse(typed);
        });
        return spelled;
    }

    List<Counted> methods() {
        return accepted.all().stream().filter(not(Counted::isScenario)).toList();
    }

    /** Patterns for the JMH benchmarks named on the command line, or else in the file. */
    List<String> patterns() {
        return isWholeFile()
                ? methods().stream()
                        .map(each -> "^" + Pattern.quote(each.benchmark().name()) + "$")
                        .distinct()
                        .toList()
                : flags.patterns().stream()
                        .filter(not(ScenarioBenchmarks::isScenario))
                        .toList();
    }

    /** Returns true if the file chooses the values of parameters. A pattern with -p or --accept chooses them anew. */
    private boolean hasValuesOfFile() {
        return isWholeFile() || !(accept || flags.has("p"));
    }

    /** The file's values do not apply to a method whose parameters were added or removed. */
    boolean isWanted(Benchmark benchmark) {
        return !hasValuesOfFile()
                || accepted.of(benchmark).isPresent()
                || methods().stream()
                        .map(Counted::benchmark)
                        .noneMatch(each -> each.name().equals(benchmark.name())
                                && each.params()
                                        .keySet()
                                        .equals(benchmark.params().keySet()));
    }

    /** Returns the selected methods of the file that are not there. With -p, other values may still exist unless they were replaced. */
    List<Counted> removed(List<Benchmark> there) {
        Set<String> names = there.stream().map(Benchmark::name).collect(Collectors.toSet());
        Predicate<String> selected = BenchPatterns.any(patterns()).and(not(BenchPatterns.any(flags.values("e"))));
        return methods().stream()
                .filter(each -> !there.contains(each.benchmark()))
                .filter(each -> selected.test(each.benchmark().name()))
                .filter(each -> isWholeFile()
                        || !flags.has("p")
                        || !names.contains(each.benchmark().name())
                        || (accept && there.stream().anyMatch(now -> replaces(now, each.benchmark()))))
                .toList();
    }

    /** Returns true if two benchmarks differ only by parameters that were added or removed. */
    private static boolean replaces(Benchmark now, Benchmark old) {
        return now.name().equals(old.name())
                && !now.params().keySet().equals(old.params().keySet())
                && old.params().entrySet().stream()
                        .allMatch(each -> now.params()
                                .getOrDefault(each.getKey(), each.getValue())
                                .equals(each.getValue()));
    }

    /** Each benchmark's parameter values in the file, which can differ from those of the annotations. */
    private static SortedMap<String, SortedSet<String>> params(List<Counted> methods) {
        SortedMap<String, SortedSet<String>> values = new TreeMap<>();
        methods.forEach(each -> each.benchmark()
                .params()
                .forEach((name, value) -> values.computeIfAbsent(
                                each.benchmark().name() + "." + name, any -> new TreeSet<>())
                        .add(value)));
        return values;
    }

    /** Returns the values of parameters that the file chooses. */
    SortedMap<String, SortedSet<String>> values() {
        return params(hasValuesOfFile() ? methods() : List.of());
    }
}
