package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

    private final boolean agreed;

    /** The place of each visit in the whole file. */
    private final Map<Integer, Integer> places;

    /**
     * The order of one branch.
     *
     * @param places of each result
     * @param certain true if its builds have the order of their first lines in the file, or of their dates unless all lines deny that
     */
    record Placed(List<Integer> places, boolean certain) {}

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
        MergedOrder byLine = merged(all, Comparator.comparingInt(each -> each.result.line()));
        agreed = byLine.agreed();
        places = MergedOrder.ranks((agreed ? byLine : merged(all, BY_MOMENT)).all());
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

    Placed of(List<SavedResult> branch) {
        List<Visited> visited = visited(branch);
        List<Integer> each = visited.stream().map(Visited::visit).toList();
        List<Integer> own = each.stream().distinct().toList();
        List<Integer> chosen = agreed ? own : reordered(visited);
        List<Integer> byLine = sorted(own, firstLines);
        return new Placed(
                each.stream().map(MergedOrder.ranks(chosen)::get).toList(),
                chosen.equals(byLine) || (chosen.equals(own.stream().sorted().toList()) && !own.equals(byLine)));
    }

    /** After a contradiction, a visit moves before those that follow it both in the whole file's order and by their first dates. */
    private List<Integer> reordered(List<Visited> branch) {
        List<Integer> order = new ArrayList<>();
        for (int visit :
                branch.stream().sorted(BY_MOMENT).map(Visited::visit).distinct().toList()) {
            int at = order.size();
            while (at > 0 && visit < order.get(at - 1) && places.get(visit) < places.get(order.get(at - 1))) {
                at--;
            }
            order.add(at, visit);
        }
        return order;
    }

    /** Returns all measured builds in order, each at its first place. */
    List<String> builds() {
        return sorted(places.keySet(), places).stream()
                .map(builds::get)
                .distinct()
                .toList();
    }

    private static List<Integer> sorted(Collection<Integer> visits, Map<Integer, Integer> ranks) {
        return visits.stream().sorted(Comparator.comparing(ranks::get)).toList();
    }
}
