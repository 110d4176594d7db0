package dev.drydock.sim.service.queue.kafka;

import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.spec.KafkaSpec;
import java.util.ArrayList;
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
            case STICKY, COOPERATIVE_STICKY, UNIFORM -> sticky(topics * partitions, before, after);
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

    /** Gives all members equal numbers, within one, and moves as few partitions as that allows. */
    private static void sticky(int all, List<List<Integer>> before, List<List<Integer>> after) {
        int least = all / after.size();
        int larger = all % after.size();
        boolean[] kept = new boolean[all];
        for (int member = 0; member < after.size(); member++) {
            List<Integer> had = before.get(member);
            int quota = had.size() > least && larger > 0 ? least + 1 : least;
            larger -= quota - least;
            for (int partition : had.subList(0, Math.min(quota, had.size()))) {
                after.get(member).add(partition);
                kept[partition] = true;
            }
        }
        IntQueue free = new IntQueue();
        IntStream.range(0, all).filter(partition -> !kept[partition]).forEach(free::add);
        for (int quota = 1; !free.isEmpty(); quota++) {
            for (List<Integer> own : after) {
                if (own.size() < quota && !free.isEmpty()) {
                    own.add(free.take());
                }
            }
        }
    }
}
