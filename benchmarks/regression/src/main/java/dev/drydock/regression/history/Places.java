package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The order of {@link Visits} on the curves of a file. Each branch keeps that of its lines. If branches contradict each other, files
 * may have been joined, so all follow their dates. A contradiction that remains is a late retry, and the earlier visit comes first.
 */
final class Places {

    private static final Comparator<Visited> BY_MOMENT = Comparator.comparingInt(each -> each.result.moment());

    private final Visits visits;
    private final Map<Integer, Integer> firstLines = new HashMap<>();
    private final Map<Integer, String> builds = new HashMap<>();

    /** For each line, the number of branches that have it. */
    private final Map<Integer, Integer> sharing = new HashMap<>();

    private final MergedOrder byLine;

    /** The place of each visit in the whole file. */
    private final Map<Integer, Integer> places;

    /**
     * The order of one branch.
     *
     * @param places of each result
     * @param rivals other orders that may be the true one
     */
    record Placed(List<Integer> places, List<Rival> rivals) {}

    /** @param build the one that it moves farthest */
    record Rival(List<Integer> places, String build) {}

    private record Visited(SavedResult result, int visit) {}

    /** @param branches the results of each, in the order of their lines */
    Places(Collection<List<SavedResult>> branches) {
        visits = new Visits(branches);
        List<List<Visited>> all = branches.stream().map(this::visited).toList();
        all.stream().flatMap(List::stream).forEach(each -> {
            firstLines.merge(each.visit, each.result.line(), Math::min);
            builds.put(each.visit, each.result.newBuild());
            sharing.merge(each.result.line(), 1, Integer::sum);
        });
        byLine = merged(all, Comparator.comparingInt(each -> each.result.line()));
        places = MergedOrder.ranks((byLine.agreed() ? byLine : merged(all, BY_MOMENT)).all());
    }

    private List<Visited> visited(List<SavedResult> branch) {
        List<Integer> own = visits.of(branch);
        List<Visited> visited = new ArrayList<>();
        branch.forEach(each -> visited.add(new Visited(each, own.get(visited.size()))));
        return visited;
    }

    /** What a fork has lent to both sides may mix two jobs that ran at different speeds, so it counts only for the order of its own job. */
    private MergedOrder merged(List<List<Visited>> branches, Comparator<Visited> order) {
        List<List<Integer>> orders = new ArrayList<>();
        for (List<Visited> branch : branches) {
            Set<Integer> seen = new HashSet<>();
            List<Visited> sorted = new ArrayList<>(branch);
            sorted.sort(order);
            sorted.removeIf(each -> !seen.add(each.visit));
            orders.add(sorted.stream()
                    .filter(each -> sharing.get(each.result.line()) == 1)
                    .map(Visited::visit)
                    .toList());
            orders.addAll(sorted.stream()
                    .collect(Collectors.groupingBy(
                            each -> each.result.result().conditions(),
                            Collectors.mapping(Visited::visit, Collectors.toList())))
                    .values());
        }
        return MergedOrder.of(orders);
    }

    /** An order is certain if the file's first lines or first dates have it, unless it overrules lines that someone may have moved, or a jar that may have returned. */
    Placed of(List<SavedResult> branch) {
        List<Visited> visited = visited(branch);
        List<Integer> each = visited.stream().map(Visited::visit).toList();
        List<Integer> own = each.stream().distinct().toList();
        List<Integer> ownDates = visited.stream()
                .sorted(BY_MOMENT)
                .map(Visited::visit)
                .distinct()
                .toList();
        List<Integer> chosen = byLine.agreed() ? own : reordered(ownDates);
        List<List<Integer>> ofFile =
                List.of(sorted(own, firstLines), own.stream().sorted().toList());
        Set<List<Integer>> others = new LinkedHashSet<>(ofFile.contains(chosen) ? List.of() : ofFile);
        if (!own.equals(chosen) && (!own.equals(ownDates) || branch.stream().anyMatch(SavedResult::isOfJar))) {
            others.add(own);
        }
        Map<Integer, Integer> ranks = MergedOrder.ranks(chosen);
        List<Rival> rivals = new ArrayList<>();
        for (List<Integer> order : others) {
            Map<Integer, Integer> other = MergedOrder.ranks(order);
            int moved = Collections.max(
                    order, Comparator.comparingInt(visit -> Math.abs(other.get(visit) - ranks.get(visit))));
            rivals.add(new Rival(each.stream().map(other::get).toList(), builds.get(moved)));
        }
        return new Placed(each.stream().map(ranks::get).toList(), rivals);
    }

    /** After a contradiction, a visit moves before those that follow it both in the whole file's order and by their first dates. */
    private List<Integer> reordered(List<Integer> visits) {
        record Ranked(int visit, int place) {}
        List<Ranked> order = new ArrayList<>();
        for (int visit : visits) {
            int place = places.get(visit);
            int at = order.size();
            while (at > 0 && visit < order.get(at - 1).visit && place < order.get(at - 1).place) {
                at--;
            }
            order.add(at, new Ranked(visit, place));
        }
        return order.stream().map(Ranked::visit).toList();
    }

    /** Returns all measured builds in the order of the curves' lines, each with the moment of its first result. */
    SequencedMap<String, Integer> builds() {
        SequencedMap<String, Integer> moments = new LinkedHashMap<>();
        byLine.all().forEach(visit -> moments.merge(builds.get(visit), visit, Math::min));
        return moments;
    }

    private static List<Integer> sorted(Collection<Integer> visits, Map<Integer, Integer> ranks) {
        return visits.stream().sorted(Comparator.comparing(ranks::get)).toList();
    }
}
