package dev.drydock.raft;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.protocol.collection.PendingReads;
import dev.drydock.protocol.collection.SharedList;
import dev.drydock.raft.RaftMessage.ReadIndex;
import dev.drydock.raft.RaftMessage.ReadIndexReply;
import dev.drydock.raft.read.ReadMode;
import dev.drydock.raft.read.ReadRequest;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import java.util.Optional;

/**
 * Linearizable reads without log entries (§8, dissertation §6.4, "ReadIndex"). A read is safe under three conditions:
 * the leader has committed an entry of its term, so that its commitIndex is up to date; a majority has confirmed since
 * the read arrived that it is still the leader, or its lease is valid ({@link Leases}); and the state machine has
 * applied everything up to that commitIndex. The third always holds here, because entries are applied in the step that
 * commits them.
 */
final class Reads {
    private final RaftOptions options;
    private final Replication replication;

    Reads(RaftOptions options, Replication replication) {
        this.options = options;
        this.replication = replication;
    }

    RaftState onRead(RaftState state, Leader leader, ClientRequest request, Effects<RaftMessage> effects) {
        if (leader.readsUnderWay() >= options.maxPending()) {
            Reasons.refuse(
                    request.id(), "the leader has " + options.maxPending() + " reads under way (maxPending)", effects);
            return state;
        }
        return ask(state, leader, new ReadRequest.OfClient(request), effects);
    }

    /**
     * Accepts a follower's reads for confirmation. With too many reads pending, the leader ignores the request and the
     * follower repeats it (dissertation §6.4).
     */
    RaftState onReadIndex(
            RaftState state, Leader leader, NodeId from, ReadIndex request, Effects<RaftMessage> effects) {
        if (leader.readsUnderWay() >= options.maxPending()) {
            effects.explain(() -> "ignores the reads of " + from + ", which will ask again: " + options.maxPending()
                    + " others are under way (maxPending)");
            return state;
        }
        return ask(state, leader, new ReadRequest.OfFollower(from, request.reads()), effects);
    }

    private RaftState ask(RaftState state, Leader leader, ReadRequest read, Effects<RaftMessage> effects) {
        if (options.reads() == ReadMode.LEASE) {
            return Leases.holdRead(state, leader, read, effects);
        }
        if (leader.reads().roundUnderWay() || !Commitment.knowsCommitIndex(state)) {
            effects.explain(() -> LogReasons.keepsRead(leader));
        }
        return advance(state.withRole(leader.withReads(leader.reads().with(read))), effects);
    }

    /** Queues the answer to an operator that asks this leader to lead; {@link #advance} confirms it like a read. */
    static Leader confirm(Leader leader, RequestId request, Effects<RaftMessage> effects) {
        effects.explain(() ->
                "has nothing to hand over, and tells the operator so once a majority confirms that it still leads");
        return leader.withReads(leader.reads().with(new ReadRequest.OfOperator(request)));
    }

    /** Answers confirmed reads and starts the next round if reads are waiting. */
    RaftState advance(RaftState state, Effects<RaftMessage> effects) {
        RaftState latest = state;
        while (latest.role() instanceof Leader leader) {
            PendingReads<ReadRequest> reads = leader.reads();
            if (reads.roundUnderWay()) {
                if (!confirmed(latest, leader)) {
                    return latest;
                }
                RaftState confirmed = latest;
                effects.explain(() -> "answers the reads that waited: "
                        + Counting.voters(confirmed, leader, Progress::confirmsRead, "confirmed that it still leads")
                        + " (Raft dissertation §6.4)");
                answer(latest, reads.underWay(), effects);
                latest = latest.withRole(leader.withReads(reads.endRound()));
            } else if (!reads.waiting().isEmpty() && Commitment.knowsCommitIndex(latest)) {
                latest = startRound(latest, leader, effects);
            } else {
                return latest;
            }
        }
        return latest;
    }

    /** Sends one round of heartbeats to confirm all waiting reads (dissertation §6.4). */
    private RaftState startRound(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        effects.explain(() -> "asks the others whether it still leads before it answers a read, for there may be a new"
                + " leader (Raft dissertation §6.4)");
        NodeMap<Progress> asked = leader.progress()
                .map((peer, progress) -> replication
                        .sendHeartbeat(state, peer, progress, effects)
                        .markRead());
        return state.withRole(
                leader.withProgress(asked).withReads(leader.reads().startRound()));
    }

    private static boolean confirmed(RaftState state, Leader leader) {
        return Counting.isQuorum(state, leader, Progress::confirmsRead);
    }

    /** Answers clients from the state machine, and followers with the commitIndex. */
    static void answer(RaftState state, SharedList<ReadRequest> reads, Effects<RaftMessage> effects) {
        for (int place = 0; place < reads.size(); place++) {
            switch (reads.get(place)) {
                case ReadRequest.OfClient(ClientRequest request) -> effects.read(request);
                case ReadRequest.OfOperator(RequestId request) ->
                    effects.reply(request, new Reply.Answered(new Administration.Done()));
                case ReadRequest.OfFollower(NodeId follower, var ids) ->
                    effects.send(follower, new ReadIndexReply(state.currentTerm(), ids, state.commitIndex()));
            }
        }
    }

    /**
     * Redirects clients whose reads were pending when the leader stepped down. Followers repeat theirs by themselves.
     */
    static void redirect(Leader leader, Optional<NodeId> hint, Effects<RaftMessage> effects) {
        redirect(leader.reads().underWay(), hint, effects);
        redirect(leader.reads().waiting(), hint, effects);
        redirect(leader.lease().reads(), hint, effects);
    }

    private static void redirect(SharedList<ReadRequest> reads, Optional<NodeId> hint, Effects<RaftMessage> effects) {
        for (int place = 0; place < reads.size(); place++) {
            if (reads.get(place) instanceof ReadRequest.OfClient(ClientRequest request)) {
                effects.reply(request.id(), new Reply.NotLeader(hint));
            } else if (reads.get(place) instanceof ReadRequest.OfOperator(RequestId request)) {
                effects.reply(request, new Reply.NotLeader(hint));
            }
        }
    }
}
