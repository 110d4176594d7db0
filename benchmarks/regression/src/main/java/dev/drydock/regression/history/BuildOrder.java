package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.ComparedBenchmark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The names and the order of a file's builds. That is the order of their first lines. One benchmark may have another, if a shard was
 * retried or files were joined. Dates then decide for all, because either may be right.
 */
final class BuildOrder {

    private static final BinaryOperator<String> EARLIER = BinaryOperator.minBy(Comparator.naturalOrder());

    /** The first name of each build, by its stem. */
    private final Map<String, List<String>> names = new HashMap<>();

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Comparator<String> byLine = Comparator.comparing(numbers::get);
    private final Map<String, String> earliest = new HashMap<>();

    /**
     * The results of a benchmark.
     *
     * @param certain false if the dates give an order that neither its lines nor those of the file have
     */
    record Sorted(List<SavedResult> results, boolean certain) {}

    /** All measured builds in order, and the results of each benchmark. */
    record Ordered(List<String> builds, Map<Benchmark, Sorted> benchmarks) {}

    /** Takes note of the next line. */
    SavedResult add(ComparedBenchmark result) {
        SavedResult saved = new SavedResult(firstName(result.oldBuild()), firstName(result.newBuild()), result);
        numbers.putIfAbsent(saved.newBuild(), numbers.size());
        earliest.merge(saved.newBuild(), result.at(), EARLIER);
        return saved;
    }

    private String firstName(String build) {
        List<String> known = names.computeIfAbsent(Build.stem(build), _ -> new ArrayList<>());
        for (String name : known) {
            if (Build.isSameName(name, build)) {
                return name;
            }
        }
        known.add(build);
        return build;
    }

    /** Sorts the results of each benchmark, given in the order of their lines. */
    Ordered sort(Map<Benchmark, List<SavedResult>> all) {
        boolean agree = all.values().stream().map(BuildOrder::buildsOf).allMatch(own -> own.equals(asInFile(own)));
        Map<Benchmark, Sorted> sorted = new HashMap<>();
        all.forEach((benchmark, results) -> sorted.put(benchmark, agree ? new Sorted(results, true) : byDate(results)));
        Comparator<String> order = agree ? byLine : Comparator.comparing(earliest::get);
        return new Ordered(
                numbers.keySet().stream().sorted(order.thenComparing(byLine)).toList(), sorted);
    }

    private List<String> asInFile(List<String> some) {
        return some.stream().sorted(byLine).toList();
    }

    private Sorted byDate(List<SavedResult> results) {
        Map<String, String> first = results.stream()
                .collect(Collectors.toMap(
                        SavedResult::newBuild, each -> each.result().at(), EARLIER));
        // A jar that returns may be a revert, which has its own date.
        Function<SavedResult, String> date = each -> each.result().at().equals(first.get(each.newBuild()))
                        || BuildNames.of(each.newBuild()).checksum().isEmpty()
                ? earliest.get(each.newBuild())
                : each.result().at();
        List<SavedResult> dated = results.stream()
                .sorted(Comparator.comparing(date).thenComparing(SavedResult::newBuild, byLine))
                .toList();
        List<String> own = buildsOf(results);
        return new Sorted(dated, List.of(own, asInFile(own)).contains(buildsOf(dated)));
    }

    private static List<String> buildsOf(List<SavedResult> results) {
        return results.stream().map(SavedResult::newBuild).distinct().toList();
    }
}
