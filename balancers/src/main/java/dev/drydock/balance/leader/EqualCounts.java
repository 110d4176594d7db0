package dev.drydock.balance.leader;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Described;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;

/** Gives every machine the same number of leaders, whatever its size and their load. It picks the shards at random. */
public final class EqualCounts extends Described<EqualCounts.Options>
        implements LeaderPolicyProvider<EqualCounts.Options> {
    /** The options of {@code equal-counts}. */
    public record Options(
            @About(value = "How far a machine's number of leaders may be from the mean.", unit = Unit.SHARE)
            double tolerance) {
        public Options {
            Bounds.check(Options.class, tolerance);
        }
    }

    public EqualCounts() {
        super(
                "equal-counts",
                "the same number of leaders on every machine",
                "after the balancing of lease counts described in Robinson, Leaseholder Locality, CockroachDB RFC, 2017",
                new Options(0.05));
    }

    @Override
    public LeaderPolicy create(Options options) {
        return (round, random) -> new Levelling(round, shard -> 1, machine -> 1, options.tolerance(), 0)
                .transfer(shuffled(round.shards(), random));
    }

    private static int[] shuffled(int count, Randomness random) {
        int[] shards = new int[count];
        for (int shard = 0; shard < count; shard++) {
            int other = random.nextInt(shard + 1);
            shards[shard] = shards[other];
            shards[other] = shard;
        }
        return shards;
    }
}
