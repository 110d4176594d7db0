package dev.drydock.balance.leader;

import dev.drydock.protocol.leader.LeaderRound;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Counts the reported operations by shard and place, and lets older ones fade. A shard without a report keeps its counts. */
final class RecentOperations {
    /** A difference between counts is taken for chance unless it exceeds this many standard deviations. */
    static final double DEVIATIONS = 3;

    private final long windowNanos;
    private double[][] counts;

    /** @param windowNanos at a steady rate, the counts approach the operations of this time, or of one interval if that is longer */
    RecentOperations(long windowNanos) {
        this.windowNanos = windowNanos;
    }

    void add(LeaderRound round) {
        if (counts == null) {
            counts = new double[round.shards()][round.places()];
        }
        double kept = Math.max(0, 1 - (double) round.intervalNanos() / windowNanos);
        for (int shard = 0; shard < counts.length; shard++) {
            if (round.leader(shard) != LeaderRound.UNKNOWN) {
                for (int place = 0; place < round.places(); place++) {
                    counts[shard][place] = kept * counts[shard][place] + round.operations(shard, place);
                }
            }
        }
    }

    double of(int shard, int place) {
        return counts[shard][place];
    }

    double of(int shard) {
        double sum = 0;
        for (double count : counts[shard]) {
            sum += count;
        }
        return sum;
    }

    /** Returns the shards, the busiest first. */
    int[] busiestFirst() {
        return IntStream.range(0, counts.length)
                .boxed()
                .sorted(Comparator.comparingDouble(shard -> -of(shard)))
                .mapToInt(Integer::intValue)
                .toArray();
    }
}
