package dev.drydock.balance.leader;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Described;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderPolicyProvider;

/**
 * Divides the operations among the machines in proportion to their capacities. It tries the busiest shards first, which takes
 * the fewest transfers, and ignores differences that random arrivals explain.
 */
public final class ByLoad extends Described<ByLoad.Options> implements LeaderPolicyProvider<ByLoad.Options> {
    /** The options of {@code by-load}. */
    public record Options(
            @About(value = "How far a machine's operations per core may be from the mean.", unit = Unit.SHARE)
            double tolerance,

            @About("Time over which the operations of a shard are averaged.") @Range(above = 0)
            long windowNanos) {
        public Options {
            Bounds.check(Options.class, tolerance, windowNanos);
        }
    }

    public ByLoad() {
        super(
                "by-load",
                "the same rate of operations per core on every machine",
                "Drydock's own greedy rule",
                new Options(0.1, 10_000_000_000L));
    }

    @Override
    public LeaderPolicy create(Options options) {
        RecentOperations recent = new RecentOperations(options.windowNanos());
        return (round, random) -> {
            recent.add(round);
            new Levelling(round, recent::of, round::capacity, options.tolerance(), RecentOperations.DEVIATIONS)
                    .transfer(recent.busiestFirst());
        };
    }
}
