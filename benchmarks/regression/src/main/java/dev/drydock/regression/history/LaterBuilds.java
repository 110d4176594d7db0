package dev.drydock.regression.history;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A benchmark that fails or is skipped saves no result, so only the other benchmarks show that it lacks one. */
final class LaterBuilds {

    private final BuildOrder order;
    private final List<NavigableSet<Integer>> measured;

    /** @param jobs the results of each benchmark, or of each of its branches */
    LaterBuilds(BuildOrder order, Collection<List<SavedResult>> jobs) {
        this.order = order;
        this.measured = jobs.stream().map(job -> numbers(job, order)).toList();
    }

    private static NavigableSet<Integer> numbers(List<SavedResult> job, BuildOrder order) {
        return job.stream().map(each -> order.number(each.newBuild())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the first build after all of a job's. It must be of a job that shares one with it, not of another jar. */
    Optional<String> after(List<SavedResult> results) {
        NavigableSet<Integer> own = numbers(results, order);
        return measured.stream()
                .filter(job -> job.last() > own.last() && !Collections.disjoint(own, job))
                .map(job -> Objects.requireNonNull(job.higher(own.last())))
                .min(Integer::compare)
                .map(order::build);
    }
}
