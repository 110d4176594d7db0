package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.log.Log;
import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.multi.role.MultiPaxosRole;
import dev.drydock.paxos.multi.snapshot.Incoming;
import dev.drydock.paxos.multi.snapshot.Snapshots;
import dev.drydock.protocol.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The state of one Multi-Paxos node, which is an acceptor and a learner and may be the leader.
 *
 * <p>All slots up to {@code log.decided()} are known to be chosen, and their commands have been executed.
 *
 * @param self this node
 * @param promisedBallot persistent: the acceptor replies to no lower ballot ("Paxos Made Simple", section 2.2);
 *     candidates and leaders have promised their own
 * @param highestBallot volatile: the highest ballot that this node has seen
 * @param log persistent: the accepted and chosen values
 * @param configurations the acceptors of the next slot and of later ones, as recorded in {@code log}
 * @param snapshots persistent: the snapshots that replace trimmed slots
 * @param incoming volatile: the received part of a snapshot
 * @param lease volatile: the ballot whose leader holds a lease from this acceptor, or may hold one from before a restart
 * @param role volatile: the node's role, with the state that only this role needs
 */
@RecordBuilder
public record MultiPaxosState(
        NodeId self,
        Ballot promisedBallot,
        Ballot highestBallot,
        Log log,
        Configurations configurations,
        Snapshots snapshots,
        Optional<Incoming> incoming,
        Optional<Ballot> lease,
        MultiPaxosRole role)
        implements MultiPaxosStateBuilder.With {

    /** The last slot up to which all values are known to be chosen, and executed. */
    public long decided() {
        return log.decided();
    }

    /** Returns this state with a promise of this ballot. */
    MultiPaxosState withPromised(Ballot ballot) {
        return with().promisedBallot(ballot)
                .highestBallot(max(highestBallot, ballot))
                .build();
    }

    /** Returns this state after it has seen a ballot. */
    MultiPaxosState withHeard(Ballot ballot) {
        return ballot.isAfter(highestBallot) ? withHighestBallot(ballot) : this;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    public MultiPaxosState withConfigurations(Configurations changed) {
        return changed == configurations ? this : MultiPaxosStateBuilder.With.super.withConfigurations(changed);
    }

    @Override
    public MultiPaxosState withLease(Optional<Ballot> changed) {
        return changed.equals(lease) ? this : MultiPaxosStateBuilder.With.super.withLease(changed);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    public MultiPaxosState withRole(MultiPaxosRole changed) {
        return changed == role ? this : MultiPaxosStateBuilder.With.super.withRole(changed);
    }

    private static Ballot max(Ballot one, Ballot other) {
        return one.isAfter(other) ? one : other;
    }
}
