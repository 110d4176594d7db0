package dev.drydock.paxos.multi.role;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import java.util.Optional;

/**
 * A node that waits for a leader's messages.
 *
 * @param acceptor whether the node is an acceptor of the next slot or of a later one; otherwise it is only a learner,
 *     and never a candidate
 * @param leader the leader of the promised ballot, if known
 * @param heardDecided the last slot that the leader knew to be chosen at its last heartbeat; if the node still lacks it
 *     at the next one, it requests it
 * @param asked number of requests for chosen values that a learner has sent to others since it last heard from a leader
 * @param handingOver the leadership transfer that this node started as leader; the operator is answered once another
 *     node leads
 * @param patience number of heartbeats for which it still waits for the answer to its request for chosen values
 */
public record Follower(
        boolean acceptor,
        Optional<NodeId> leader,
        long heardDecided,
        int asked,
        Optional<Operator.Handover> handingOver,
        int patience)
        implements MultiPaxosRole {

    /** Returns a follower that knows no leader. */
    public static Follower leaderless(boolean acceptor) {
        return new Follower(acceptor, Optional.empty(), 0, 0, Optional.empty(), 0);
    }

    /** Returns this follower with a leadership transfer whose operator is still to be answered. */
    public Follower handingOver(Optional<Operator.Handover> by) {
        return new Follower(acceptor, leader, heardDecided, asked, by, patience);
    }

    /** Returns this follower with a known leader. */
    public Follower of(NodeId known) {
        return new Follower(acceptor, Optional.of(known), 0, 0, Optional.empty(), 0);
    }

    /** Returns this follower after a heartbeat. */
    public Follower heard(long decided) {
        return decided == heardDecided ? this : new Follower(acceptor, leader, decided, asked, handingOver, patience);
    }

    /** Returns this follower that waits for this many heartbeats before it requests chosen values again. */
    public Follower waiting(int heartbeats) {
        return heartbeats == patience
                ? this
                : new Follower(acceptor, leader, heardDecided, asked, handingOver, heartbeats);
    }

    /** Returns this follower after another request to other nodes. */
    public Follower askedAgain() {
        return new Follower(acceptor, leader, heardDecided, asked + 1, handingOver, patience);
    }

    /** Returns this follower as an acceptor or as a learner only. */
    public Follower as(boolean isAcceptor) {
        return isAcceptor == acceptor
                ? this
                : new Follower(isAcceptor, leader, heardDecided, asked, handingOver, patience);
    }

    @Override
    public Role kind() {
        return acceptor ? Role.FOLLOWER : Role.LEARNER;
    }

    @Override
    public Optional<NodeId> leaderHint() {
        return leader;
    }
}
