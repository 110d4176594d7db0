package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.regression.history.ResultBranch.Entry;
import dev.drydock.regression.history.ResultBranch.Measured;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sorts the results of one benchmark into branches, each of which has its own curves. Flags and the JDK may change along a branch. It
 * forks when they turn out to be in use side by side: the same build is measured under other conditions, or earlier conditions come back
 * against the same baseline.
 */
final class Variations {
    /** Further branches start empty, so that the work does not grow with the square of the results. */
    private static final int MOST_FORKS = 32;

    private static final String FLAGS = "JMH flags";
    private static final String JAVA = "Java version";

    /** By their present conditions. */
    private final Map<Conditions, ResultBranch> branches = new LinkedHashMap<>();

    private Variations() {}

    /** Returns the results of each branch, in the order of their lines. */
    static Map<Benchmark, List<SavedResult>> split(Benchmark benchmark, List<SavedResult> results) {
        List<SavedResult> dated = results.stream()
                .sorted(Comparator.comparingInt(SavedResult::moment))
                .toList();
        Variations variations = new Variations();
        for (int number = 0; number < dated.size(); number++) {
            variations.add(number, dated.get(number));
        }
        return variations.branches.size() > 1 ? variations.named(benchmark, dated) : Map.of(benchmark, results);
    }

    private void add(int number, SavedResult saved) {
        String oldBuild = saved.oldBuild();
        Conditions now = saved.result().conditions();
        Entry entry = new Entry(
                number,
                now,
                oldBuild,
                new Measured(saved.newBuild(), saved.result().time().isPresent()));
        Conditions before = branches.containsKey(now) || branches.size() >= MOST_FORKS ? now : closestTo(entry);
        ResultBranch branch = Objects.requireNonNullElseGet(branches.remove(before), ResultBranch::new);
        boolean returns = !before.equals(now) && branch.hasTimed(oldBuild, now) && branch.hasTimed(oldBuild, before);
        Optional<Conditions> repeats = branch.measuredOtherwise(entry);
        Conditions other = before.equals(now) ? repeats.orElse(now) : before;
        if ((repeats.isPresent() || returns) && !branches.containsKey(other)) {
            branches.put(other, branch.forked(other, now));
            branch = branch.forked(now, other);
        }
        branch.add(entry);
        branches.put(now, branch);
    }

    /**
     * Returns the conditions of the branch that a result with other ones continues. When all jobs of a matrix change, those that have
     * changed already look similar, but have measured this build, or are new in their conditions.
     */
    private Conditions closestTo(Entry entry) {
        Conditions now = entry.conditions();
        // The map has the branch of the latest result last.
        return branches.keySet().stream()
                .sorted(Comparator.comparingInt(
                                (Conditions other) -> branches.get(other).lastUnder(now))
                        .thenComparing(other -> !branches.get(other)
                                .hasMeasured(entry.measured().build(), other))
                        .thenComparing(other -> !branches.get(other).hasJustChangedTo(other))
                        .thenComparing(other -> other.flags().equals(now.flags()))
                        .thenComparingLong(other -> commonWords(other.flags(), now.flags()))
                        .thenComparing(other -> other.jdk() == now.jdk()))
                .reduce(now, (worse, better) -> better);
    }

    private static long commonWords(String one, String other) {
        return Stream.of(one.split(" ", -1))
                .filter(List.of(other.split(" ", -1))::contains)
                .count();
    }

    /** What tells the branches apart becomes a parameter of the benchmark. */
    private Map<Benchmark, List<SavedResult>> named(Benchmark benchmark, List<SavedResult> results) {
        boolean byFlags = differIn(Conditions::flags);
        boolean byJdk = differIn(Conditions::jdk);
        Map<Benchmark, List<SavedResult>> named = new HashMap<>();
        branches.forEach((own, branch) -> {
            SortedMap<String, String> params = new TreeMap<>(benchmark.params());
            if (byFlags) {
                params.put(FLAGS, flags(own));
            }
            if (byJdk) {
                params.put(JAVA, java(own));
            }
            named.put(
                    new Benchmark(benchmark.name(), benchmark.mode(), params),
                    branch.numbers().stream()
                            .map(results::get)
                            .sorted(Comparator.comparingInt(SavedResult::line))
                            .toList());
        });
        return named;
    }

    /** Returns true unless the parameters of a branch name other conditions. */
    static boolean isOwn(Benchmark branch, Conditions conditions) {
        return branch.params().getOrDefault(FLAGS, flags(conditions)).equals(flags(conditions))
                && branch.params().getOrDefault(JAVA, java(conditions)).equals(java(conditions));
    }

    private static String flags(Conditions conditions) {
        return conditions.flags().isEmpty() ? "none" : conditions.flags();
    }

    private static String java(Conditions conditions) {
        return conditions.jdk() == 0 ? "unknown" : String.valueOf(conditions.jdk());
    }

    private boolean differIn(Function<Conditions, ?> aspect) {
        return branches.keySet().stream().map(aspect).distinct().count() > 1;
    }
}
