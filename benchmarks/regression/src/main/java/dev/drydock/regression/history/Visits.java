package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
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
            Set<String> seen = new HashSet<>();
            for (int i = 0; i < job.size(); i++) {
                SavedResult each = job.get(i);
                first.merge(each.newBuild(), each.moment(), Math::min);
                if (!seen.add(each.newBuild()) && !continues(job, i) && each.isOfJar()) {
                    add(each.newBuild(), each.moment());
                }
            }
        }
        first.forEach(this::add);
    }

    private void add(String build, int moment) {
        visits.computeIfAbsent(build, _ -> new TreeSet<>()).add(moment);
    }

    /** Returns the visit of each result of a job: the nearest that its build has. */
    List<Integer> of(List<SavedResult> job) {
        List<Integer> own = new ArrayList<>();
        for (int i = 0; i < job.size(); i++) {
            own.add(continues(job, i) ? own.getLast() : nearest(job.get(i)));
        }
        return own;
    }

    private static boolean continues(List<SavedResult> job, int at) {
        return at > 0 && job.get(at - 1).newBuild().equals(job.get(at).newBuild());
    }

    private int nearest(SavedResult result) {
        NavigableSet<Integer> all = visits.get(result.newBuild());
        return Stream.concat(
                        Stream.ofNullable(all.floor(result.moment())), Stream.ofNullable(all.ceiling(result.moment())))
                .min(Comparator.comparingInt(visit -> Math.abs(visit - result.moment())))
                .orElseThrow();
    }
}
