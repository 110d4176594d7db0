package dev.drydock.raft;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WriteToken;
import dev.drydock.protocol.collection.NodeMap;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.AppendEntriesReply;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftMessage.InstallSnapshotReply;
import dev.drydock.raft.RaftRecord.AppendedEntries;
import dev.drydock.raft.log.Entries;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;

/** The leader's side of AppendEntries (§5.3), batched and pipelined (dissertation §10.2). */
final class Replication {
    private final RaftOptions options;
    private final Transitions transitions;
    private final SnapshotSending snapshots;
    private final Batching batching;

    Replication(RaftOptions options, Transitions transitions) {
        this.options = options;
        this.transitions = transitions;
        this.snapshots = new SnapshotSending(options);
        this.batching = new Batching(options, this);
    }

    /** Upon election: the leader commits a no-op at the start of its term (§8), which also announces it (§5.2). */
    RaftState lead(RaftState state, Effects<RaftMessage> effects) {
        Leader leader = Leader.elected(
                state.configuration().peersOf(state.self()), state.log().lastIndex());
        RaftState leading = transitions.toLeader(state, leader, effects);
        effects.explain(() ->
                "begins its term with an empty entry: once committed, it commits all before it (Raft §5.4.2, §8)");
        return append(leading, leader, new LogEntry.NoOp(state.currentTerm()), effects);
    }

    /** If a command is received from a client: append an entry to the local log (§5.3). */
    RaftState onWrite(RaftState state, Leader leader, ClientRequest request, Effects<RaftMessage> effects) {
        if (state.log().lastIndex()
                        - state.commitIndex()
                        + leader.tasks().batch().size()
                >= options.maxPending()) {
            Reasons.refuse(
                    request.id(), "the leader has " + options.maxPending() + " writes under way (maxPending)", effects);
            return state;
        }
        if (!options.batchDelay().isZero()) {
            return batching.hold(state, leader, new LogEntry.CommandEntry(state.currentTerm(), request), effects);
        }
        effects.explain(() -> "appends " + CommandText.brief(request.command()) + " as entry "
                + (state.log().lastIndex() + 1) + ", and answers the client once it is committed (Raft §5.3)");
        return append(state, leader, new LogEntry.CommandEntry(state.currentTerm(), request), effects);
    }

    RaftState onBatchTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        return batching.onTimeout(state, leader, effects);
    }

    /**
     * Appends an entry. The leader sends it before it writes it, so that all disks write in parallel (dissertation
     * §10.2.1).
     */
    RaftState append(RaftState state, Leader leader, LogEntry entry, Effects<RaftMessage> effects) {
        Log log = state.log().append(entry);
        Entries added = log.batch(log.lastIndex(), 1, Integer.MAX_VALUE);
        return state.withAppended(log, entry, sendAndStore(state, leader, log, added, effects));
    }

    /** Appends a batch of commands, likewise. */
    RaftState append(RaftState state, Leader leader, Entries commands, Effects<RaftMessage> effects) {
        Log log = state.log().append(commands);
        return state.withLog(log).withRole(sendAndStore(state, leader, log, commands, effects));
    }

    /** @param log that of the state, with the added entries */
    private Leader sendAndStore(RaftState state, Leader leader, Log log, Entries added, Effects<RaftMessage> effects) {
        NodeMap<Progress> sent =
                leader.progress().map((peer, progress) -> sendEntries(state, log, peer, progress, false, effects));
        effects.persist(new AppendedEntries(state.log().lastIndex(), added));
        long awaited = leader.awaitsDisk() ? leader.awaitedIndex() : awaitDisk(state, log.lastIndex(), effects);
        return leader.sending(sent, awaited);
    }

    /** Asks for a confirmation that the log is durable up to its last index, and returns that index. */
    private static long awaitDisk(RaftState state, long lastIndex, Effects<RaftMessage> effects) {
        effects.notifyPersisted(WriteToken.of(state.currentTerm(), lastIndex));
        return lastIndex;
    }

    /** Counts the leader's own copy toward the majority once it is durable. */
    RaftState onPersisted(RaftState state, Leader leader, long token, Effects<RaftMessage> effects) {
        if (WriteToken.term(token) != state.currentTerm() || WriteToken.index(token) <= leader.durableIndex()) {
            effects.explain(() -> Reasons.lateWrite(state, token));
            return state;
        }
        Leader durable = leader.durable(WriteToken.index(token));
        if (durable.durableIndex() < state.log().lastIndex()) {
            durable = durable.withAwaitedIndex(awaitDisk(state, state.log().lastIndex(), effects));
        }
        return Commitment.countReplicas(state.withRole(durable), durable, effects);
    }

    /** Handles a follower's reply of the current term. */
    @SuppressWarnings("ReferenceEquality") // the leader stays the same object unless a doubt has changed
    RaftState onReply(RaftState state, Leader leader, NodeId from, FollowerReply reply, Effects<RaftMessage> effects) {
        int place = leader.progress().placeOf(from);
        if (place < 0
                || leader.progress().valueAt(place).isFormer(reply.sequence())
                || Rejoining.isOutdated(leader, from, reply)) {
            effects.explain(() -> LogReasons.ignores(leader, from));
            return state;
        }
        Leader informed = Rejoining.updateDoubt(leader, from, reply, state.log().lastIndex(), effects);
        Progress before = informed.progress().valueAt(place);
        Progress learned = switch (reply) {
            case AppendEntriesReply append -> learn(before, state.log(), append);
            case InstallSnapshotReply install -> SnapshotSending.learn(before, state.log(), install);
        };
        Leader updated = informed.withProgress(informed.progress().with(from, learned));
        RaftState counted = state.withRole(updated);
        boolean further = learned.matchIndex() > before.matchIndex();
        if ((further && mayCommit(state, learned.matchIndex())) || informed != leader) {
            counted = Commitment.countReplicas(counted, updated, effects);
        } else {
            effects.explain(() -> further
                    ? LogReasons.counts(state.withRole(updated), updated, state.commitIndex())
                    : LogReasons.reply(state, from, reply, before, learned));
        }
        if (hasForgotten(before, reply)) {
            // The same probe would be rejected again, once in every round trip.
            return counted;
        }
        Progress sent = sendEntries(counted, counted.log(), from, learned, true, effects);
        return sent.sent() == learned.sent()
                ? counted
                : counted.withRole(updated.withProgress(updated.progress().with(from, sent)));
    }

    /** Whether a follower lacks entries that it had confirmed, without knowing that it has lost any. */
    static boolean hasForgotten(Progress before, FollowerReply reply) {
        return reply instanceof AppendEntriesReply append
                && !append.success()
                && before.isContradictedBy(append.prevLogIndex(), append.sequence());
    }

    /** Whether counting may commit entries: not for a copy of committed ones, unless the majorities are new. */
    private static boolean mayCommit(RaftState state, long matchIndex) {
        return Math.max(matchIndex, state.membership().configurations().latestIndex()) > state.commitIndex();
    }

    private static Progress learn(Progress progress, Log log, AppendEntriesReply reply) {
        if (reply.success()) {
            // If successful: update nextIndex and matchIndex for the follower (§5.3).
            long bytes = log.bytes(progress.matchIndex() + 1, reply.matchIndex());
            return progress.matched(reply.matchIndex(), bytes, reply.sequence());
        }
        Progress answered = progress.answered(reply.sequence());
        // If it fails because of log inconsistency: decrement nextIndex and retry (§5.3).
        return answered.concernedBy(reply.prevLogIndex()) ? answered.probeFrom(nextProbe(log, reply)) : answered;
    }

    /**
     * Returns the next index to probe: skips all entries of the conflicting term, except those that the leader also has
     * (§5.3).
     */
    private static long nextProbe(Log log, AppendEntriesReply reply) {
        long afterTerm = log.firstIndexFromTerm(reply.conflictTerm() + 1);
        boolean leaderHasTerm = reply.conflictTerm() > 0 && log.term(afterTerm - 1) == reply.conflictTerm();
        return Math.min(leaderHasTerm ? afterTerm : reply.conflictIndex(), reply.prevLogIndex());
    }

    /**
     * Sends heartbeats. Repeat during idle periods to prevent election timeouts (§5.2); the replies also reveal lost
     * messages.
     */
    RaftState onHeartbeatTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        effects.explain(() ->
                "sends heartbeats: followers that hear nothing for an election timeout start an election (Raft §5.2)");
        transitions.restartHeartbeatTimer(effects);
        return state.withRole(leader.withProgress(
                leader.progress().map((peer, progress) -> sendHeartbeat(state, peer, progress, effects))));
    }

    /** Sends a heartbeat, which carries the commitIndex and asks whether everything sent so far has arrived. */
    Progress sendHeartbeat(RaftState state, NodeId peer, Progress progress, Effects<RaftMessage> effects) {
        if (SnapshotSending.mustSend(state, progress)) {
            return snapshots.sendHeartbeat(state, peer, progress, effects);
        }
        Progress sent = progress.sentHeartbeat();
        effects.send(peer, appendEntries(state, state.log(), progress.nextIndex(), Entries.NONE, sent.sent()));
        return sent;
    }

    /**
     * If last log index >= nextIndex for a follower: send AppendEntries with entries starting at nextIndex (§5.3).
     *
     * @param log that of the state, with any entry that this step has appended
     * @param replied whether the follower has just replied. Then heartbeats alone do not keep the window shut: if they are more
     *     frequent than round trips, a small one would never open
     */
    private Progress sendEntries(
            RaftState state, Log log, NodeId peer, Progress progress, boolean replied, Effects<RaftMessage> effects) {
        if (SnapshotSending.mustSend(state, progress)) {
            return snapshots.sendChunks(state, peer, progress, effects);
        }
        Progress latest = progress;
        while (latest.nextIndex() <= log.lastIndex()
                && (latest.maySend(options.maxInflightAppends(), options.maxInflightBytes())
                        || (replied && latest.hasAllSent()))) {
            long first = latest.nextIndex();
            Entries batch = log.batch(first, options.maxEntriesPerAppend(), options.maxBytesPerAppend());
            latest = latest.sentEntries(first + batch.size() - 1, batch.bytes());
            effects.send(peer, appendEntries(state, log, first, batch, latest.sent()));
        }
        return latest;
    }

    private static AppendEntries appendEntries(RaftState state, Log log, long first, Entries entries, long sequence) {
        return new AppendEntries(
                state.currentTerm(),
                state.self(),
                first - 1,
                log.term(first - 1),
                entries,
                state.commitIndex(),
                sequence);
    }
}
