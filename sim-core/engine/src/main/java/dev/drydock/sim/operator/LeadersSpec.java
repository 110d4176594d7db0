package dev.drydock.sim.operator;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.List;

/**
 * How the leaders of shards are balanced.
 *
 * @param policies one in a trial; a scenario may list several, each of which makes a variant
 */
public record LeadersSpec(List<LeaderPolicySpec<?>> policies, Rounds rounds) {
    public static final LeadersSpec NONE = new LeadersSpec(List.of(LeaderPolicySpec.NONE), Rounds.DEFAULTS);

    /** When the policy decides, and how much it may do at once. */
    public record Rounds(
            @About("Time between the machines' reports. The policy decides whenever they arrive.") @Range(min = 1e7)
            long intervalNanos,

            @About("Age of the reports when they reach the policy.") @Range(min = 0)
            long delayNanos,

            @About("Most transfers that start after one round of reports.") @Range(min = 1)
            int maxTransfers) {
        public static final Rounds DEFAULTS = new Rounds(1_000_000_000, 0, 100);

        /** Limits the memory of the reports that are on their way. */
        private static final int MOST_INTERVALS = 100;

        public Rounds {
            Bounds.check(Rounds.class, intervalNanos, delayNanos, maxTransfers);
            if ((double) delayNanos / intervalNanos > MOST_INTERVALS) {
                throw new IllegalArgumentException("delay must be at most " + MOST_INTERVALS + " intervals, not "
                        + ((delayNanos - 1) / intervalNanos + 1) + "; shorten it, or lengthen the interval");
            }
        }
    }

    public LeadersSpec {
        policies = List.copyOf(policies);
    }

    /** Returns the policy of a trial. */
    public LeaderPolicySpec<?> policy() {
        return policies.getFirst();
    }

    /** True if leaders may be transferred, so that each shard needs an operator. */
    public boolean moves() {
        return !policies.equals(NONE.policies);
    }
}
