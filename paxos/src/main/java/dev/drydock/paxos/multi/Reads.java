package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Backlog;
import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.collection.PendingReads;
import java.util.List;
import java.util.function.Predicate;

/**
 * Linearizable reads without a slot. A read is safe under two conditions. First, the leader knows everything chosen
 * before it began to lead: see {@link Leader#mayServe}. Second, no other node can have led
 * since then. Another leader needs a phase-1 quorum, and a phase-2 quorum, which meets every phase-1 quorum, confirms
 * that it has promised no other node: by a reply since the read arrived, or by a lease. This argument needs a single
 * set of acceptors, so reads take a slot while members change.
 */
final class Reads {
    private final MultiPaxosOptions options;
    private final QuorumSystem quorums;
    private final Replication replication;
    private final LeaseGrants leases;

    Reads(MultiPaxosOptions options, Replication replication) {
        this.options = options;
        this.quorums = options.quorums();
        this.replication = replication;
        this.leases = new LeaseGrants(options);
    }

    /** Whether a read must take a slot. */
    boolean needsLog(MultiPaxosState state, Leader leader) {
        return options.reads() == ReadMode.LOG
                || !state.configurations().settled()
                || leader.operator().change().isPresent();
    }

    /** Queues a read until a round of heartbeats confirms it, or until the clock has been read. */
    MultiPaxosState onRead(
            MultiPaxosState state, Leader leader, ClientRequest request, Effects<MultiPaxosMessage> effects) {
        if (leader.reads().size() >= options.maxPending()) {
            effects.explain(() -> LeaderReasons.refuses(request));
            effects.reply(
                    request.id(),
                    new Reply.Refused("the leader has " + options.maxPending() + " reads under way (maxPending)"));
            return state;
        }
        effects.explain(() -> LeaderReasons.holdsRead(options.reads()));
        boolean asked = !leader.reads().waiting().isEmpty();
        Leader more = leader.withReads(leader.reads().with(request));
        if (options.reads() == ReadMode.LEASE && !asked) {
            effects.readClock();
        }
        return state.withRole(more);
    }

    /** Answers confirmed reads, and starts the next round if reads are waiting. */
    MultiPaxosState advance(MultiPaxosState state, Leading leading, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState latest = startLease(state);
        while (latest.role() instanceof Leader leader) {
            PendingReads<ClientRequest> pending = leader.reads();
            if (pending.roundUnderWay()) {
                if (!confirmed(latest, node -> leader.progressOf(node).confirmsRead())) {
                    return latest;
                }
                effects.explain(
                        () -> LeaderReasons.answersReads(pending.underWay().size()));
                pending.underWay().toList().forEach(effects::read);
                latest = latest.withRole(leader.withReads(pending.endRound()));
            } else if (pending.waiting().isEmpty() || !leader.mayServe(latest.decided(), quorums)) {
                return latest;
            } else if (needsLog(latest, leader)) {
                return throughTheLog(latest, leader, leading, effects);
            } else if (options.reads() == ReadMode.LEASE && leader.lease().held()) {
                // The pending clock reading will serve them.
                return latest;
            } else {
                latest = startRound(latest, leader, effects);
            }
        }
        return latest;
    }

    private boolean confirmed(MultiPaxosState state, Predicate<NodeId> confirms) {
        return quorums.isPhase2Quorum(
                state.configurations().current(), node -> node.equals(state.self()) || confirms.test(node));
    }

    /** Sends one round of heartbeats for all waiting reads. */
    MultiPaxosState startRound(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        Leader asked = leader.withProgress(leader.progress()
                .map((peer, progress) -> leader.thrift().spares(peer)
                        ? progress.markNextRead()
                        : replication
                                .sendHeartbeat(state, peer, progress, effects)
                                .markRead()));
        return state.withRole(asked.withReads(leader.reads().startRound()));
    }

    private static MultiPaxosState throughTheLog(
            MultiPaxosState state, Leader leader, Leading leading, Effects<MultiPaxosMessage> effects) {
        Backlog backlog = leader.backlog();
        for (ClientRequest read : leader.reads().waiting().toList()) {
            backlog = backlog.with(new Value.Command(read));
        }
        Leader moved = leader.withReads(leader.reads().servedWaiting()).withBacklog(backlog);
        return leading.fill(state.withRole(moved), moved, effects);
    }

    /** Reads the clock, after which heartbeats that request a lease are sent. */
    MultiPaxosState heartbeatWithReading(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        effects.readClock();
        return state.withRole(leader.withLease(leader.lease().withHeartbeatDue(true)));
    }

    /**
     * Sends the heartbeats that are due, and answers the waiting reads if the lease is valid, given the clock's
     * reading.
     */
    MultiPaxosState onClockReading(
            MultiPaxosState state, Leader leader, long nanos, Effects<MultiPaxosMessage> effects) {
        Leader latest = leader.withLease(leader.lease().read(nanos));
        MultiPaxosState read = state;
        if (latest.lease().heartbeatDue()) {
            read = leases.grant(state, effects);
            latest = heartbeat(read, latest, effects);
        }
        boolean serves = latest.lease().held() && latest.mayServe(read.decided(), quorums) && !needsLog(read, latest);
        if (serves) {
            List<ClientRequest> waiting = latest.reads().waiting().toList();
            if (!waiting.isEmpty()) {
                effects.explain(() -> LeaderReasons.answersByLease(waiting.size()));
            }
            waiting.forEach(effects::read);
            latest = latest.withReads(latest.reads().servedWaiting());
        }
        return read.withRole(latest);
    }

    /**
     * Sends heartbeats that request a lease. The leader grants it like any other acceptor: it replies to no other
     * node's Prepare.
     */
    private Leader heartbeat(MultiPaxosState state, Leader leader, Effects<MultiPaxosMessage> effects) {
        if (leader.lease().asked()) {
            return replication.sendHeartbeats(
                    state, leader.withLease(leader.lease().withHeartbeatDue(false)), effects);
        }

        Leader asked = leader.withProgress(leader.progress()
                .map((peer, progress) -> replication
                        .sendHeartbeat(state, peer, progress, effects)
                        .markLease()));
        return asked.withLease(leader.lease().ask());
    }

    /**
     * Starts the lease once a phase-2 quorum has granted it. It counts from before the request, less the clock's
     * maximum error.
     */
    private MultiPaxosState startLease(MultiPaxosState state) {
        if (!(state.role() instanceof Leader leader)
                || !leader.lease().asked()
                || !confirmed(state, node -> leader.progressOf(node).grantsLease())) {
            return state;
        }
        long nanos =
                options.leaderTimeout().minNanos() - options.clockErrorBound().toNanos();
        return state.withRole(leader.withLease(leader.lease().granted(nanos)));
    }
}
