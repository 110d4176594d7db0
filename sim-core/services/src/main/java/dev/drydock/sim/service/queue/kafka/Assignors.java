package dev.drydock.sim.service.queue.kafka;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Divides partitions among the members of a group, all of which read all topics. Partitions are numbered through all topics. */
public final class Assignors {
    private Assignors() {}

    /**
     * Returns the partitions of each member.
     *
     * @param before what each member had, in the order of the members' ids; there is at least one
     */
    public static List<List<Integer>> assign(
            KafkaSpec.Assignor strategy, int topics, int partitions, List<List<Integer>> before) {
        List<List<Integer>> after = new ArrayList<>();
        before.forEach(member -> after.add(new ArrayList<>()));
        switch (strategy) {
            case RANGE -> range(topics, partitions, after);
            case ROUNDROBIN ->
                IntStream.range(0, topics * partitions)
                        .forEach(each -> after.get(each % after.size()).add(each));
            case STICKY, COOPERATIVE_STICKY, UNIFORM -> sticky(topics, partitions, before, after);
        }
        return after;
    }

    /** Cuts each topic into runs; the first members get one more, of every topic. */
    private static void range(int topics, int partitions, List<List<Integer>> after) {
        int members = after.size();
        int next = 0;
        for (int topic = 0; topic < topics; topic++) {
            for (int member = 0; member < Math.min(members, partitions); member++) {
                for (int i = partitions / members + (member < partitions % members ? 1 : 0); i > 0; i--) {
                    after.get(member).add(next++);
                }
            }
        }
    }

    /**
     * Gives all members equal numbers, within one, and moves as few partitions as that allows. A member keeps the lowest ones of each
     * topic, and free ones are dealt out in turn.
     */
    private static void sticky(int topics, int partitions, List<List<Integer>> before, List<List<Integer>> after) {
        int all = topics * partitions;
        int least = all / after.size();
        int larger = all % after.size();
        boolean[] kept = new boolean[all];
        ArrayDeque<List<Integer>> tooFew = new ArrayDeque<>();
        ArrayDeque<List<Integer>> enough = new ArrayDeque<>();
        for (int member = 0; member < after.size(); member++) {
            List<Integer> had = new ArrayList<>(before.get(member));
            had.sort(Comparator.comparingInt(each -> each % partitions * topics + each / partitions));
            int quota = had.size() > least && larger > 0 ? least + 1 : least;
            larger -= quota - least;
            List<Integer> own = after.get(member);
            own.addAll(had.subList(0, Math.min(quota, had.size())));
            own.forEach(partition -> kept[partition] = true);
            if (own.size() <= least) {
                (own.size() < least ? tooFew : enough).add(own);
            }
        }
        for (int partition = 0; partition < all; partition++) {
            if (!kept[partition]) {
                List<Integer> own = tooFew.isEmpty() ? enough.poll() : tooFew.poll();
                own.add(partition);
                if (own.size() <= least) {
                    (own.size() < least ? tooFew : enough).add(own);
                }
            }
        }
    }
}
