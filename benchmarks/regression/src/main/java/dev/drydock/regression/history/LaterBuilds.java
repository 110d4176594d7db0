package dev.drydock.regression.history;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A benchmark that fails or is skipped saves no result, so only the other benchmarks show that it lacks one. */
final class LaterBuilds {

    private final List<String> builds;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<NavigableSet<Integer>> measured;

    /**
     * @param builds all that were measured, in order
     * @param jobs the results of each benchmark, or of each of its branches
     */
    LaterBuilds(List<String> builds, Collection<List<SavedResult>> jobs) {
        this.builds = builds;
        builds.forEach(build -> numbers.put(build, numbers.size()));
        this.measured = jobs.stream().map(this::numbers).toList();
    }

    private NavigableSet<Integer> numbers(List<SavedResult> job) {
        return job.stream().map(each -> numbers.get(each.newBuild())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the first build after all of a job's. It must be of a job that shares one with it, not of another jar. */
    Optional<String> after(List<SavedResult> results) {
        NavigableSet<Integer> own = numbers(results);
        return measured.stream()
                .filter(job -> job.last() > own.last() && !Collections.disjoint(own, job))
                .map(job -> Objects.requireNonNull(job.higher(own.last())))
                .min(Integer::compare)
                .map(builds::get);
    }
}
