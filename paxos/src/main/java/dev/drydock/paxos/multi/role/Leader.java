package dev.drydock.paxos.multi.role;

import dev.drydock.paxos.multi.membership.Configurations;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.PendingReads;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * A node that proposes values in its own ballot, which is the promised one.
 *
 * @param phase1 the result of phase 1
 * @param recoveredSlot the last slot for which phase 1 found a proposal; the leader's own proposals follow it
 * @param peers the receivers of its messages: all acceptors of the next slot and of later ones, except itself
 * @param progress the progress of each of them
 * @param configurations the configurations from which {@code peers} was derived
 * @param sequence the highest sequence number of any message sent before {@code peers} last changed. The messages to
 *     new peers continue from it, so that a reply to an earlier message cannot be taken for one to a later message
 * @param firstSlot the first slot that was not known to be chosen when it began to lead
 * @param lastSlot the last slot that it has proposed a value for, or knows to be chosen
 * @param durableSlot the last slot up to which its own acceptances are durable
 * @param awaitedSlot the last slot up to which a confirmation from the disk is pending; there is one pending
 *     confirmation at a time
 * @param backlog the values that wait for the window
 * @param reads the unanswered reads
 * @param lease the lease, if reads are by lease
 * @param operator the unfinished requests of operators
 * @param thrift the acceptors that get proposals late
 * @param batch the part of the backlog that waits for more values
 */
@RecordBuilder
public record Leader(
        Phase1 phase1,
        long recoveredSlot,
        List<NodeId> peers,
        NodeMap<Progress> progress,
        Configurations configurations,
        long sequence,
        long firstSlot,
        long lastSlot,
        long durableSlot,
        long awaitedSlot,
        Backlog backlog,
        PendingReads<ClientRequest> reads,
        Lease lease,
        Operator operator,
        Thrift thrift,
        OpenBatch batch)
        implements MultiPaxosRole, LeaderBuilder.With {
    private static final Progress NO_PROGRESS = Progress.unknown(1, 0);

    /** Returns a leader that has just completed phase 1, with all slots before this one known to be chosen. */
    public static Leader elected(NodeId self, Phase1 phase1, Configurations configurations, long firstSlot) {
        List<NodeId> peers = configurations.others(self);
        return new Leader(
                phase1,
                Math.max(phase1.heard().lastKeyOr(0), firstSlot - 1),
                peers,
                NodeMap.of(peers, Progress.unknown(firstSlot, 0)),
                configurations,
                0,
                firstSlot,
                firstSlot - 1,
                firstSlot - 1,
                firstSlot - 1,
                Backlog.empty(),
                PendingReads.none(),
                Lease.NONE,
                Operator.NOTHING,
                Thrift.NONE,
                OpenBatch.NONE);
    }

    /** Returns this leader after more promises, which may contain proposals for later slots. */
    public Leader withPromises(Phase1 more) {
        return with().phase1(more)
                .recoveredSlot(Math.max(recoveredSlot, more.heard().lastKeyOr(0)))
                .build();
    }

    /**
     * Returns this leader with the acceptors of these configurations as peers. It keeps the progress of those that
     * stay. Pending reads must be confirmed again, and a lease from the old acceptors is void.
     */
    public Leader reconfigured(NodeId self, Configurations changed) {
        long highest = sequence;
        for (int place = 0; place < progress.size(); place++) {
            highest = Math.max(highest, progress.valueAt(place).sent());
        }
        List<NodeId> others = changed.others(self);
        NodeMap<Progress> known = NodeMap.of(others, Progress.unknown(firstSlot, highest));
        for (NodeId peer : others) {
            Optional<Progress> before = progress.get(peer);
            known = before.isPresent() ? known.with(peer, before.get()) : known;
        }
        return with().peers(others)
                .progress(known)
                .configurations(changed)
                .sequence(highest)
                .reads(reads.restart())
                .lease(lease.lost())
                .thrift(Thrift.NONE)
                .build();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    public Leader withProgress(NodeMap<Progress> changed) {
        return changed == progress ? this : LeaderBuilder.With.super.withProgress(changed);
    }

    /** Returns this leader after it proposed values up to a slot, with the remaining backlog. */
    public Leader proposed(long slot, Backlog left) {
        return with().phase1(phase1.dropThrough(slot))
                .lastSlot(slot)
                .backlog(left)
                .build();
    }

    /** Returns this leader with acceptances that are durable up to a slot, and being written up to another. */
    public Leader withDurable(long durable, long awaited) {
        return with().durableSlot(durable).awaitedSlot(awaited).build();
    }

    /**
     * Whether it knows all that earlier ballots can have chosen, so that a new command would follow it: phase 1 covers all
     * known acceptors, and the values that it found are chosen and executed. Until then the leader's state may be outdated,
     * and it must not act on it.
     *
     * @param decided the last slot up to which the node knows all chosen values
     */
    public boolean mayServe(long decided, QuorumSystem quorums) {
        return decided >= recoveredSlot && decided >= phase1.decided() && phase1.covers(configurations, quorums);
    }

    /** Whether a confirmation from the disk is pending. */
    public boolean awaitsDisk() {
        return awaitedSlot > durableSlot;
    }

    /** Returns the last slot whose value is due to a peer. */
    public long dueTo(NodeId peer) {
        return thrift.spares(peer) ? thrift.releasedSlot() : lastSlot;
    }

    /** Returns the progress of a peer; that of a node without any progress if it is not a peer. */
    public Progress progressOf(NodeId peer) {
        return progress.get(peer).orElse(NO_PROGRESS);
    }

    @Override
    public Optional<Operator.Handover> handingOver() {
        return operator.handover();
    }

    @Override
    public Role kind() {
        return Role.LEADER;
    }

    @Override
    public Optional<NodeId> leaderHint() {
        return Optional.empty();
    }
}
