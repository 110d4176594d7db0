package dev.drydock.regression.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One order that has several others within it. Where they leave a choice or contradict each other, the lowest number comes first.
 *
 * @param agreed false if they contradict each other
 */
record MergedOrder(List<Integer> all, boolean agreed) {

    /** Merges lists of numbers, none of which has a number twice. */
    static MergedOrder of(Collection<List<Integer>> orders) {
        // The first attempt puts off all that a contradiction blocks, so it only shows which numbers are too late in a
        // list.
        Map<Integer, Integer> first = ranks(sorted(orders));
        List<List<Integer>> kept = new ArrayList<>();
        for (List<Integer> order : orders) {
            List<Integer> rising = new ArrayList<>();
            for (int number : order) {
                if (rising.isEmpty() || first.get(rising.getLast()) < first.get(number)) {
                    rising.add(number);
                } else {
                    kept.add(List.of(number));
                }
            }
            kept.add(rising);
        }
        return new MergedOrder(sorted(kept), kept.size() == orders.size());
    }

    /** Returns how many different numbers are before each. */
    static Map<Integer, Integer> ranks(List<Integer> numbers) {
        Map<Integer, Integer> ranks = new HashMap<>();
        numbers.forEach(number -> ranks.putIfAbsent(number, ranks.size()));
        return ranks;
    }

    /** A number is ready once it heads all its lists. */
    private static List<Integer> sorted(Collection<List<Integer>> orders) {
        Map<Integer, List<Queue<Integer>>> queues = new HashMap<>();
        NavigableMap<Integer, Integer> waitsFor = new TreeMap<>();
        for (List<Integer> order : orders) {
            Queue<Integer> queue = new ArrayDeque<>(order);
            for (Integer number : order) {
                queues.computeIfAbsent(number, _ -> new ArrayList<>()).add(queue);
                waitsFor.merge(number, number.equals(queue.peek()) ? 0 : 1, Integer::sum);
            }
        }
        NavigableSet<Integer> ready = new TreeSet<>(waitsFor.keySet());
        ready.removeIf(number -> waitsFor.get(number) > 0);
        List<Integer> all = new ArrayList<>();
        while (!waitsFor.isEmpty()) {
            Integer next = ready.isEmpty() ? waitsFor.firstKey() : ready.removeFirst();
            all.add(next);
            waitsFor.remove(next);
            for (Queue<Integer> queue : queues.get(next)) {
                boolean heads = next.equals(queue.peek());
                while (!queue.isEmpty() && !waitsFor.containsKey(queue.element())) {
                    queue.remove();
                }
                if (heads && !queue.isEmpty() && waitsFor.merge(queue.element(), -1, Integer::sum) == 0) {
                    ready.add(queue.element());
                }
            }
        }
        return all;
    }
}
