package dev.drydock.protocol.leader;

import dev.drydock.protocol.balance.Randomness;

/** Chooses which replica should lead each shard. An instance serves a single trial, and may remember earlier rounds. */
@FunctionalInterface
public interface LeaderPolicy {
    /**
     * Handles a round of reports, and asks for transfers with {@link LeaderRound#transfer}, the most useful first.
     *
     * @param random for policies that choose at random
     */
    void balance(LeaderRound round, Randomness random);
}
