package dev.drydock.live.load;

import dev.drydock.engine.client.LeaderSearch;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.Site;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members of a group with their latencies from each client site. */
final class MemberLatencies implements LeaderSearch.Group {
    private final List<Map<Integer, Double>> latencies;
    private NavigableSet<Integer> members;
    private boolean changing;

    MemberLatencies(StoreLoadPart part) {
        this.latencies = part.sites().stream().map(MemberLatencies::means).toList();
        this.members = new TreeSet<>(part.members());
    }

    private static Map<Integer, Double> means(Site site) {
        Map<Integer, Double> means = new TreeMap<>();
        site.links()
                .forEach((node, link) ->
                        means.put(node, mean(link.there().delay().quantiles())));
        return means;
    }

    /** Returns the mean of a quantile function that is linear between equidistant points. */
    private static double mean(long[] quantiles) {
        if (quantiles.length == 1) {
            return quantiles[0];
        }
        double sum = (quantiles[0] + (double) quantiles[quantiles.length - 1]) / 2;
        for (int i = 1; i < quantiles.length - 1; i++) {
            sum += quantiles[i];
        }
        return sum / (quantiles.length - 1);
    }

    /** Replaces the members; there must be at least one. */
    void members(List<Integer> numbers, boolean isChanging) {
        changing = isChanging;
        members = new TreeSet<>(numbers);
    }

    @Override
    public int places() {
        return latencies.size();
    }

    @Override
    public double latency(int place, int node) {
        return latencies.get(place).get(node + 1);
    }

    @Override
    public int[] members() {
        return members.stream().mapToInt(number -> number - 1).toArray();
    }

    @Override
    public boolean isChanging() {
        return changing;
    }
}
