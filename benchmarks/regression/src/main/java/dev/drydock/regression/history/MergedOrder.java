package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One order that has several others within it. Where they leave a choice or contradict each other, the lowest number comes first.
 *
 * @param agreed false if they contradict each other
 */
record MergedOrder(List<Integer> all, boolean agreed) {

    private record Link(int earlier, int later) {}

    /** Merges lists of numbers. Only the first place of a number in a list counts. */
    static MergedOrder of(Collection<List<Integer>> orders) {
        Set<Integer> numbers = new HashSet<>();
        Set<Link> links = new HashSet<>();
        for (List<Integer> order : orders) {
            List<Integer> own = order.stream().distinct().toList();
            numbers.addAll(own);
            for (int i = 1; i < own.size(); i++) {
                links.add(new Link(own.get(i - 1), own.get(i)));
            }
        }
        // The first attempt puts off all that a contradiction blocks, so it only shows which links must go.
        Map<Integer, Integer> first = ranks(sorted(numbers, links));
        boolean contradict = links.removeIf(link -> first.get(link.earlier) > first.get(link.later));
        return new MergedOrder(sorted(numbers, links), !contradict);
    }

    /** Returns how many different numbers are before each. */
    static Map<Integer, Integer> ranks(List<Integer> numbers) {
        Map<Integer, Integer> ranks = new HashMap<>();
        numbers.forEach(number -> ranks.putIfAbsent(number, ranks.size()));
        return ranks;
    }

    private static List<Integer> sorted(Set<Integer> numbers, Set<Link> links) {
        Map<Integer, List<Link>> next = links.stream().collect(Collectors.groupingBy(Link::earlier));
        NavigableMap<Integer, Integer> waitsFor = new TreeMap<>();
        numbers.forEach(number -> waitsFor.put(number, 0));
        links.forEach(link -> waitsFor.merge(link.later, 1, Integer::sum));
        NavigableSet<Integer> ready = new TreeSet<>(numbers);
        ready.removeIf(number -> waitsFor.get(number) > 0);
        List<Integer> all = new ArrayList<>();
        while (!waitsFor.isEmpty()) {
            all.add(ready.isEmpty() ? waitsFor.firstKey() : ready.removeFirst());
            waitsFor.remove(all.getLast());
            for (Link link : next.getOrDefault(all.getLast(), List.of())) {
                if (waitsFor.containsKey(link.later) && waitsFor.merge(link.later, -1, Integer::sum) == 0) {
                    ready.add(link.later);
                }
            }
        }
        return all;
    }
}
