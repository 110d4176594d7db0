package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which results of a benchmark repeat each other: those of the same builds in one place, and copies, as in merged files. */
final class Comparisons {

    private final List<Comparison> all = new ArrayList<>();

    /** By what a result that repeats one has in common with it. */
    private final Map<List<?>, Comparison> repeated = new HashMap<>();

    /** The first place of each build. */
    private final Map<String, Integer> places = new HashMap<>();

    /** The first place at which each build is a baseline. */
    private final Map<String, Integer> baselines = new HashMap<>();

    private final Set<String> twicePlaced = new HashSet<>();

    /** Returns the comparison of a further result; empty if its baseline has a later place. */
    Optional<Comparison> add(SavedResult saved, int place) {
        List<?> placed = List.of(saved.oldBuild(), saved.newBuild(), place);
        String at = saved.result().at();
        List<?> dated = at.isEmpty() ? placed : List.of(saved.oldBuild(), saved.newBuild(), at);
        Comparison own = repeated.getOrDefault(dated, repeated.get(placed));
        if (own == null) {
            if (places.getOrDefault(saved.oldBuild(), place) > place) {
                return Optional.empty();
            }
            own = new Comparison(saved.oldBuild(), saved.newBuild(), place, all.size());
        }
        places.putIfAbsent(saved.newBuild(), place);
        baselines.merge(saved.oldBuild(), place, Math::min);
        // A jar may return, but one that is compared with itself may only have checked the noise.
        if ((!saved.isOfJar() || own.isWithItself()) && baselines.getOrDefault(saved.newBuild(), place) < place) {
            twicePlaced.add(saved.newBuild());
        }
        repeated.putIfAbsent(placed, own);
        repeated.putIfAbsent(dated, own);
        all.add(own);
        return Optional.of(own);
    }

    /** Returns true if a build is the baseline of builds before its own place, so that it is on both sides of them. */
    boolean isTwicePlaced(String build) {
        return twicePlaced.contains(build);
    }

    /** Returns those of all results so far, in the order of their lines. */
    List<Comparison> all() {
        return Collections.unmodifiableList(all);
    }
}
