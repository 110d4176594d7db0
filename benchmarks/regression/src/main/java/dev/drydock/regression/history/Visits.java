package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The times that a history comes to a build, each named by the moment of its first result. A commit has one, however late a job
 * measures it. A jar has another whenever it returns to a job, which may be a revert.
 */
final class Visits {

    private final Map<String, NavigableSet<Integer>> visits = new HashMap<>();

    /** @param jobs the results of each benchmark, or of each of its branches */
    Visits(Collection<List<SavedResult>> jobs) {
        Map<String, Integer> first = new HashMap<>();
        for (List<SavedResult> job : jobs) {
            job.forEach(each -> first.merge(each.newBuild(), each.moment(), Math::min));
            returns(job).forEach(each -> add(each.newBuild(), each.moment()));
        }
        first.forEach(this::add);
    }

    private void add(String build, int moment) {
        visits.computeIfAbsent(build, _ -> new TreeSet<>()).add(moment);
    }

    /** Returns the visit of each result of a job. */
    List<Integer> of(List<SavedResult> job) {
        Set<Integer> returns = returns(job).map(SavedResult::moment).collect(Collectors.toSet());
        ToIntFunction<SavedResult> earliest = each -> returns.contains(each.moment())
                ? each.moment()
                : visits.get(each.newBuild()).first();
        List<Integer> own = new ArrayList<>();
        for (int at = 0; at < job.size(); at = own.size()) {
            int until = at + 1;
            while (until < job.size() && continues(job, until)) {
                until++;
            }
            SavedResult result = job.get(at);
            int after = own.isEmpty() ? -1 : own.getLast();
            int before = until < job.size() ? earliest.applyAsInt(job.get(until)) : Integer.MAX_VALUE;
            int visit = returns.contains(result.moment()) ? result.moment() : first(result, after, before, returns);
            own.addAll(Collections.nCopies(until - at, visit));
        }
        return own;
    }

    /** A job may have missed the first visit to a jar. It takes one between those of its neighbouring results, or else the nearest. */
    private int first(SavedResult result, int after, int before, Set<Integer> ownReturns) {
        return visits.get(result.newBuild()).stream()
                .filter(visit -> !ownReturns.contains(visit))
                .min(Comparator.comparing((Integer visit) -> visit < after || visit > before)
                        .thenComparingInt(visit -> Math.abs(visit - result.moment())))
                .orElse(result.moment());
    }

    /** Returns the results with which a job comes back to a jar. */
    private static Stream<SavedResult> returns(List<SavedResult> job) {
        Set<String> seen = new HashSet<>();
        return IntStream.range(0, job.size())
                .filter(at -> !seen.add(job.get(at).newBuild()) && !continues(job, at))
                .mapToObj(job::get)
                .filter(SavedResult::isOfJar);
    }

    private static boolean continues(List<SavedResult> job, int at) {
        return at > 0 && job.get(at - 1).newBuild().equals(job.get(at).newBuild());
    }
}
