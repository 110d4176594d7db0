package dev.drydock.regression.history;

import dev.drydock.regression.Benchmark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Knows which builds were measured after which. A benchmark that fails or is skipped saves no result, so only the other
 * benchmarks show that it lacks one.
 */
final class LaterBuilds {
    /** In the order of their first results. */
    private final List<String> builds = new ArrayList<>();

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<Benchmark, NavigableSet<Integer>> measured = new HashMap<>();

    /** Takes note that a benchmark, or a branch of one, has a result for a build. */
    void add(Benchmark job, String build) {
        if (numbers.putIfAbsent(build, builds.size()) == null) {
            builds.add(build);
        }
        measured.computeIfAbsent(job, _ -> new TreeSet<>()).add(numbers.get(build));
    }

    /** Returns the first build after all of these. It must be of a job that shares one with them, not of another jar. */
    Optional<String> after(List<String> some) {
        Set<Integer> own = some.stream().map(numbers::get).collect(Collectors.toSet());
        int last = Collections.max(own);
        return measured.values().stream()
                .filter(job -> job.last() > last && !Collections.disjoint(own, job))
                .map(job -> Objects.requireNonNull(job.higher(last)))
                .min(Integer::compare)
                .map(builds::get);
    }
}
