package dev.drydock.regression.history;

import dev.drydock.regression.BuildNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which results of a benchmark repeat each other, and where each belongs. A commit that comes back is measured again, and
 * keeps its place. An equal jar may be a revert, unless it comes at once, or its result is a copy, as in merged files.
 */
final class Comparisons {

    private final List<Comparison> all = new ArrayList<>();

    /** By what a result that repeats one has in common with it. */
    private final Map<List<String>, Comparison> repeated = new HashMap<>();

    /** The place of each commit, and the first of each jar. */
    private final Map<String, Integer> places = new HashMap<>();

    /** Returns the comparison of a further result; empty if it measures an earlier commit against a later build. */
    Optional<Comparison> add(String oldBuild, String newBuild, String at) {
        int round = all.size();
        int place = places.computeIfAbsent(newBuild, _ -> round);
        Comparison own;
        if (BuildNames.of(newBuild).checksum().isEmpty()) {
            List<String> builds = List.of(oldBuild, newBuild);
            if (!repeated.containsKey(builds) && places.getOrDefault(oldBuild, place) > place) {
                return Optional.empty();
            }
            own = repeated.computeIfAbsent(builds, _ -> new Comparison(oldBuild, newBuild, place, round));
        } else {
            Comparison next = ofJar(new Comparison(oldBuild, newBuild, round, round));
            own = at.isEmpty() ? next : repeated.computeIfAbsent(List.of(oldBuild, newBuild, at), _ -> next);
        }
        all.add(own);
        return Optional.of(own);
    }

    private Comparison ofJar(Comparison next) {
        Comparison last = all.isEmpty() ? next : all.getLast();
        return last.oldBuild().equals(next.oldBuild()) && last.newBuild().equals(next.newBuild()) ? last : next;
    }

    /** Returns those of all results so far, in the order of the file. */
    List<Comparison> all() {
        return Collections.unmodifiableList(all);
    }
}
