package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.regression.history.ResultBranch.Entry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sorts the results of one benchmark into branches, each of which has its own curves. Flags and the JDK may change along a branch. It
 * forks when they turn out to be in use side by side: the same builds are timed under other conditions, or earlier conditions come back
 * against the same baseline.
 */
final class Variations {
    /** Further branches start empty, so that the work does not grow with the square of the results. */
    private static final int MOST_FORKS = 32;

    /** By their present conditions. */
    private final Map<Conditions, ResultBranch> branches = new LinkedHashMap<>();

    /** Takes note of a result, whose builds have these names in the history. */
    void add(int number, String oldBuild, String newBuild, ComparedBenchmark result) {
        Conditions own = result.conditions();
        Conditions before = branches.containsKey(own) || branches.size() >= MOST_FORKS ? own : closestTo(own);
        boolean timed = result.time().isPresent();
        // Counts are scaled when their conditions change, so they need no fork.
        Conditions now = timed ? own : before;
        Entry entry = new Entry(number, now, timed ? List.of(oldBuild, newBuild) : List.of());
        ResultBranch branch = Objects.requireNonNullElseGet(branches.remove(before), ResultBranch::new);
        OptionalInt repeated = branch.timedOtherwise(entry);
        if (repeated.isPresent() || (!before.equals(now) && branch.hasTimedAlike(entry))) {
            Conditions other = before.equals(now) ? branch.lastOtherThan(now) : before;
            branches.putIfAbsent(other, branch.forked(other, now, OptionalInt.empty()));
            branch = branch.forked(now, other, repeated);
        }
        branch.add(entry);
        branches.put(now, branch);
    }

    /** Returns the conditions of the branch that a result with other ones continues. */
    private Conditions closestTo(Conditions now) {
        // The map has the branch of the latest result last.
        return branches.keySet().stream()
                .sorted(Comparator.comparing((Conditions other) -> other.flags().equals(now.flags()))
                        .thenComparingLong(other -> commonWords(other.flags(), now.flags()))
                        .thenComparing(other -> other.jdk() == now.jdk()))
                .reduce(now, (worse, better) -> better);
    }

    private static long commonWords(String one, String other) {
        return Stream.of(one.split(" ", -1))
                .filter(List.of(other.split(" ", -1))::contains)
                .count();
    }

    boolean hasForked() {
        return branches.size() > 1;
    }

    /** Returns the numbers of each branch's results. What tells the branches apart becomes a parameter of the benchmark. */
    Map<Benchmark, List<Integer>> numbers(Benchmark benchmark) {
        boolean byFlags = differIn(Conditions::flags);
        boolean byJdk = differIn(Conditions::jdk);
        Map<Benchmark, List<Integer>> numbers = new HashMap<>();
        branches.forEach((own, branch) -> {
            SortedMap<String, String> params = new TreeMap<>(benchmark.params());
            if (byFlags) {
                params.put("JMH flags", own.flags().isEmpty() ? "none" : own.flags());
            }
            if (byJdk) {
                params.put("Java version", own.jdk() == 0 ? "unknown" : String.valueOf(own.jdk()));
            }
            numbers.put(new Benchmark(benchmark.name(), benchmark.mode(), params), branch.numbers());
        });
        return numbers;
    }

    private boolean differIn(Function<Conditions, ?> aspect) {
        return branches.keySet().stream().map(aspect).distinct().count() > 1;
    }
}
