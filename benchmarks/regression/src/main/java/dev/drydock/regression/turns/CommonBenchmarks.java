package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import dev.drydock.regression.Benchmark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Benchmarks that all sides have.
 *
 * @param newest all that the last side has
 * @param unmatched those that only some sides have
 * @param notes sentences for the user about benchmarks that only some sides have
 */
record CommonBenchmarks(
        List<Benchmark> benchmarks, List<Benchmark> newest, List<Benchmark> unmatched, List<String> notes) {
    private static final int EXAMPLES = 5;

    static CommonBenchmarks of(List<FoundBenchmarks> sides) {
        Set<Benchmark> common = new LinkedHashSet<>(sides.get(0).entries().keySet());
        sides.forEach(side -> common.retainAll(side.entries().keySet()));
        if (sides.stream().allMatch(side -> side.entries().isEmpty())) {
            if (sides.get(0).excludes()) {
                throw new InputException("at least one benchmark must be left, but none is: change -e or the patterns");
            }
            String patterns = sides.get(0).patterns();
            throw new InputException(
                    patterns.isEmpty()
                            ? "there are no benchmarks"
                            : "no benchmark has a name that matches " + patterns);
        }
        List<String> notes = new ArrayList<>();
        for (FoundBenchmarks side : sides) {
            List<String> own = side.entries().keySet().stream()
                    .filter(benchmark -> !common.contains(benchmark))
                    .map(benchmark ->
                            label(benchmark) + (hasOtherMode(sides, benchmark) ? " in mode " + benchmark.mode() : ""))
                    .toList();
            if (!own.isEmpty()) {
                notes.add("only in " + side.side().name() + ": " + some(own));
            }
        }
        if (common.isEmpty()) {
            throw new InputException("the builds have no benchmark in common; " + String.join("; ", notes));
        }
        List<Benchmark> unmatched = sides.stream()
                .flatMap(side -> side.entries().keySet().stream())
                .filter(benchmark -> !common.contains(benchmark))
                .distinct()
                .toList();
        return new CommonBenchmarks(
                List.copyOf(common), List.copyOf(sides.getLast().entries().keySet()), unmatched, notes);
    }

    private static boolean hasOtherMode(List<FoundBenchmarks> sides, Benchmark benchmark) {
        return sides.stream()
                .flatMap(side -> side.entries().keySet().stream())
                .anyMatch(other ->
                        other.name().equals(benchmark.name()) && !other.mode().equals(benchmark.mode()));
    }

    /** Lists the first few of some names. */
    static String some(List<String> all) {
        return ListText.first(all, EXAMPLES, ", ");
    }

    /** Short name for sentences. */
    static String label(Benchmark benchmark) {
        String[] parts = benchmark.name().split("\\.");
        String name = String.join(".", List.of(parts).subList(Math.max(0, parts.length - 2), parts.length));
        return benchmark.params().isEmpty() ? name : name + " " + benchmark.params();
    }
}
