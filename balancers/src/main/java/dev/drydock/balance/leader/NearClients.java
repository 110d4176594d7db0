package dev.drydock.balance.leader;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Described;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.leader.LeaderRound;

/**
 * Moves each leader to the replica with the shortest mean round trip to the shard's clients. It considers neither the load of
 * machines nor the leader's distance from its followers.
 */
public final class NearClients extends Described<NearClients.Options>
        implements LeaderPolicyProvider<NearClients.Options> {
    /** Each shard is credited with this many operations in the mix of all shards, so that a rarely used one follows the others. */
    private static final double BORROWED = 30;

    /** The options of {@code near-clients}. */
    public record Options(
            @About(value = "Share of the clients' mean round trip that a transfer must save.", unit = Unit.SHARE)
            double tolerance,

            @About("Time over which the operations of a shard are averaged.") @Range(above = 0)
            long windowNanos) {
        public Options {
            Bounds.check(Options.class, tolerance, windowNanos);
        }
    }

    public NearClients() {
        super(
                "near-clients",
                "each leader at the replica that is nearest to the shard's clients",
                "after the goal of Robinson, Leaseholder Locality, CockroachDB RFC, 2017",
                new Options(0.2, 10_000_000_000L));
    }

    @Override
    public LeaderPolicy create(Options options) {
        RecentOperations recent = new RecentOperations(options.windowNanos());
        return (round, random) -> {
            recent.add(round);
            double[] borrowed = borrowed(round, recent);
            double[] counts = new double[round.places()];
            for (int shard : recent.busiestFirst()) {
                if (round.leader(shard) != LeaderRound.UNKNOWN) {
                    for (int place = 0; place < counts.length; place++) {
                        counts[place] = recent.of(shard, place) + borrowed[place];
                    }
                    int to = nearest(round, shard, counts, random);
                    if (saves(round, round.leader(shard), to, counts, options.tolerance())) {
                        round.transfer(shard, to);
                    }
                }
            }
        };
    }

    private static double[] borrowed(LeaderRound round, RecentOperations recent) {
        double[] counts = new double[round.places()];
        double all = 0;
        for (int shard = 0; shard < round.shards(); shard++) {
            for (int place = 0; place < counts.length; place++) {
                counts[place] += recent.of(shard, place);
            }
            all += recent.of(shard);
        }
        for (int place = 0; place < counts.length; place++) {
            counts[place] *= BORROWED / Math.max(BORROWED, all);
        }
        return counts;
    }

    /** Starts at a random replica, so that equally near machines share the leaders. */
    private static int nearest(LeaderRound round, int shard, double[] counts, Randomness random) {
        int best = round.leader(shard);
        int first = random.nextInt(round.replicas());
        for (int step = 0; step < round.replicas(); step++) {
            int machine = round.machine(shard, (first + step) % round.replicas());
            if (round.reported(machine) && travel(round, machine, counts) < travel(round, best, counts)) {
                best = machine;
            }
        }
        return best;
    }

    /** True if the saving exceeds the tolerance, and what chance in the counts explains. */
    private static boolean saves(LeaderRound round, int from, int to, double[] counts, double tolerance) {
        double saved = 0;
        double variance = 0;
        for (int place = 0; place < counts.length; place++) {
            double each = round.roundTripNanos(place, from) - round.roundTripNanos(place, to);
            saved += counts[place] * each;
            variance += counts[place] * each * each;
        }
        return saved > tolerance * travel(round, from, counts)
                && saved > RecentOperations.DEVIATIONS * Math.sqrt(variance);
    }

    /** Returns the sum of the round trips of these operations to a machine. */
    private static double travel(LeaderRound round, int machine, double[] counts) {
        double nanos = 0;
        for (int place = 0; place < counts.length; place++) {
            nanos += counts[place] * round.roundTripNanos(place, machine);
        }
        return nanos;
    }
}
