package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.protocol.Effects;
import java.util.Optional;

/**
 * The acceptor's side of leases ("Paxos Made Live", section 5.2). A lease is always granted to the leader of the promised
 * ballot. Until it ends, the acceptor promises no other node's ballot, so that no other node can complete phase 1.
 */
final class LeaseGrants {
    private final boolean enabled;
    private final long nanos;

    LeaseGrants(MultiPaxosOptions options) {
        this.enabled = options.reads() == ReadMode.LEASE;
        this.nanos = options.leaderTimeout().minNanos();
    }

    /** Grants or renews the lease of the promised ballot, and sets the timer that ends it. Does nothing without leases. */
    MultiPaxosState grant(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        if (!enabled || state.promisedBallot().equals(Ballot.NONE)) {
            return state;
        }
        effects.setTimer(MultiPaxosTimer.LEASE, nanos, nanos);
        return state.withLease(Optional.of(state.promisedBallot()));
    }

    /** Ends the lease that this acceptor granted. */
    static MultiPaxosState onTimeout(MultiPaxosState state, Effects<MultiPaxosMessage> effects) {
        effects.explain(MultiPaxosReasons::leaseEnds);
        return state.withLease(Optional.empty());
    }

    /** Whether the node has granted a lease to a proposer other than this one. */
    static boolean isHeldAgainst(MultiPaxosState state, int proposer) {
        return state.lease().isPresent() && state.lease().get().proposer() != proposer;
    }

    /**
     * Whether a lease forbids the promise of a new ballot. Only a candidate that the holder itself has asked to take over
     * may lead before the lease ends.
     *
     * @param takesOver as in {@link MultiPaxosMessage.Prepare}
     */
    static boolean forbids(MultiPaxosState state, Ballot ballot, Ballot takesOver) {
        return isHeldAgainst(state, ballot.proposer())
                && ballot.isAfter(state.promisedBallot())
                && !state.lease().orElseThrow().equals(takesOver);
    }
}
