package dev.drydock.raft;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.raft.RaftMessage.AppendEntries;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftMessage.InstallSnapshot;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.PreVoteReply;
import dev.drydock.raft.RaftMessage.ReadIndex;
import dev.drydock.raft.RaftMessage.ReadIndexReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.read.Lease;
import dev.drydock.raft.read.ReadMode;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks.Handover;
import dev.drydock.raft.role.PreCandidate;
import java.util.Optional;

/**
 * The Raft consensus algorithm. This class passes each input to the rules that handle it:
 *
 * <ul>
 *   <li>{@link Elections}: becoming leader; {@link Voting}: replying to candidates
 *   <li>{@link Replication}: the leader's log; {@link Following}: the followers' logs; {@link Commitment}: committing
 *     and applying entries
 *   <li>{@link Reads}: reads without log entries; {@link Leases}: reads without messages; {@link FollowerReading}:
 *     reads by followers
 *   <li>{@link Compaction}: snapshots; {@link SnapshotSending} and {@link Installing}: their transfer to a follower
 *   <li>{@link Reconfiguration}: changes of members; {@link Transfer}: leadership transfer; {@link Rejoining}: recovery
 *     from a corrupt journal
 *   <li>{@link Transitions}: changes of role and term; {@link Recovery}: boot
 * </ul>
 */
public final class Raft implements Protocol<RaftState, RaftMessage> {
    private final RaftOptions options;
    private final Transitions transitions;
    private final Recovery recovery;
    private final Voting voting;
    private final Elections elections;
    private final Following following;
    private final Replication replication;
    private final Reads reads;
    private final Transfer transfer;
    private final Reconfiguration reconfiguration;
    private final Leases leases;
    private final FollowerReading followerReading;
    private final Compaction compaction;
    private final Installing installing;

    /** Creates Raft with these options. */
    public Raft(RaftOptions options) {
        this.options = options;
        transitions = new Transitions(options);
        recovery = new Recovery(options, transitions);
        voting = new Voting(options, transitions);
        replication = new Replication(options, transitions);
        elections = new Elections(options, transitions, replication);
        following = new Following(transitions);
        reads = new Reads(options, replication);
        transfer = new Transfer(options, transitions);
        reconfiguration = new Reconfiguration(options, transitions, replication, transfer);
        leases = new Leases(options, replication, reads);
        followerReading = new FollowerReading(options);
        compaction = new Compaction(options);
        installing = new Installing(transitions);
    }

    @Override
    public RaftState start(Start start, Effects<RaftMessage> effects) {
        return recovery.start(start, effects);
    }

    @Override
    public RaftState step(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
        RaftState after = compaction.askIfDue(onInput(state, input, effects), effects);
        reportMembership(state, after, effects);
        return after;
    }

    private RaftState onInput(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
        return switch (input) {
            case Input.Receive<RaftMessage> receive -> onMessage(state, receive.from(), receive.message(), effects);
            case Input.Timeout<RaftMessage> timeout -> onTimeout(state, (RaftTimer) timeout.timer(), effects);
            case Input.Request<RaftMessage> request -> onRequest(state, request.request(), effects);
            case Input.Persisted<RaftMessage> persisted -> onPersisted(state, persisted.token(), effects);
            case Input.ClockReading<RaftMessage> reading -> onClock(state, reading.nanos(), effects);
            case Input.SnapshotTaken<RaftMessage> taken ->
                compaction.onTaken(state, taken.token(), taken.snapshot(), effects);
        };
    }

    private RaftState onMessage(RaftState state, NodeId from, RaftMessage message, Effects<RaftMessage> effects) {
        return switch (message) {
            case AppendEntries request -> onAppendEntries(state, request, effects);
            case FollowerReply reply -> onReply(state, from, reply, effects);
            case RequestVote request -> {
                Transfer.onRequestVote(state, request, effects);
                yield voting.onRequestVote(state, request, effects);
            }
            case RequestVoteReply reply ->
                startLease(elections.onRequestVoteReply(state, from, reply, effects), effects);
            case PreVote request -> voting.onPreVote(state, request, effects);
            case PreVoteReply reply -> elections.onPreVoteReply(state, from, reply, effects);
            case InstallSnapshot request ->
                followerReading.advance(installing.onInstallSnapshot(state, request, effects), effects);
            case TimeoutNow request -> elections.onTimeoutNow(state, from, request, effects);
            case ReadIndex request ->
                state.role() instanceof Leader leader && request.term() == state.currentTerm()
                        ? reads.onReadIndex(state, leader, from, request, effects)
                        : ignore(state, request, effects);
            case ReadIndexReply reply ->
                state.role() instanceof Follower follower
                        ? followerReading.onReadIndexReply(state, follower, reply, effects)
                        : ignore(state, reply, effects);
        };
    }

    private static RaftState ignore(RaftState state, RaftMessage message, Effects<RaftMessage> effects) {
        effects.explain(() -> Reasons.late(state, message.term()));
        return state;
    }

    private RaftState onClock(RaftState state, long nanos, Effects<RaftMessage> effects) {
        return state.role() instanceof Leader leader
                ? leases.onClock(state, leader, nanos, effects)
                : Rejoining.onNonce(state, nanos, effects);
    }

    /** Reports a change of role when a node becomes a member or stops being one while its Raft role stays the same. */
    @SuppressWarnings("ReferenceEquality") // only saves looking
    private static void reportMembership(RaftState before, RaftState after, Effects<RaftMessage> effects) {
        if (after.membership() != before.membership()
                || (after.commitIndex() != before.commitIndex()
                        && after.membership().configurations().latestIndex() > before.commitIndex())) {
            reportRole(before, after, effects);
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged membership stays the same object
    private static void reportRole(RaftState before, RaftState after, Effects<RaftMessage> effects) {
        boolean sameRole = before.role().kind() == after.role().kind();
        boolean leftWithIt = after.kind() == Role.LEARNER && after.membership() != before.membership();
        if (after.kind() != before.kind() && (sameRole || leftWithIt)) {
            effects.note(new Note.RoleChanged(after.kind(), after.currentTerm()));
        }
    }

    private RaftState onAppendEntries(RaftState state, AppendEntries request, Effects<RaftMessage> effects) {
        RaftState followed = following.onAppendEntries(state, request, effects);
        if (!options.followerReads()) {
            return followed;
        }
        RaftState reading = followerReading.advance(followed, effects);
        return request.entries().isEmpty() ? followerReading.onHeartbeat(reading, effects) : reading;
    }

    /** Handles a reply of the current term, which may commit entries, confirm reads and renew the lease. */
    private RaftState onReply(RaftState state, NodeId from, FollowerReply reply, Effects<RaftMessage> effects) {
        if (reply.term() > state.currentTerm()) {
            return transitions.adoptTerm(state, reply.term(), effects);
        }
        if (!(state.role() instanceof Leader leader) || reply.term() < state.currentTerm()) {
            return ignore(state, reply, effects);
        }
        if (reply.sequence() == 0) {
            effects.explain(
                    () -> "has nothing to do: this answers a message from one of its earlier terms (Raft §5.1)");
            return state;
        }
        RaftState informed =
                transfer.transferToPreferred(replication.onReply(state, leader, from, reply, effects), from, effects);
        RaftState advanced = isRoutine(state, informed, from) ? informed : advance(informed, effects);
        return options.servesOnlyInQuorum() ? renewQuorum(advanced, effects) : advanced;
    }

    /**
     * Starts the check of the quorum again as soon as a majority has replied. The leader therefore steps down whenever
     * that timer fires: after exactly one timeout of silence, or earlier if its driver sees connections close.
     */
    private RaftState renewQuorum(RaftState state, Effects<RaftMessage> effects) {
        return state.role() instanceof Leader leader && Counting.isQuorum(state, leader, Progress::active)
                ? awaitQuorum(state, leader, effects)
                : state;
    }

    /** Whether a reply has committed and confirmed nothing, and the leader has no task that waits for replies. */
    private static boolean isRoutine(RaftState before, RaftState after, NodeId from) {
        Leader was = (Leader) before.role();
        Leader leader = (Leader) after.role();
        int place = was.progress().placeOf(from);
        return after.commitIndex() == before.commitIndex()
                && place >= 0
                && was.tasks().isIdle()
                && Reconfiguration.isQuiet(after, leader)
                && after.membership().configurations().latestIndex() <= after.commitIndex()
                && leader.progress().valueAt(place).confirmsAs(was.progress().valueAt(place));
    }

    /** Takes whatever steps a leader can take after a commit or a follower's reply. */
    private RaftState advance(RaftState state, Effects<RaftMessage> effects) {
        return leases.advance(transfer.advance(reconfiguration.advance(state, effects), effects), effects);
    }

    /** Starts the lease of a leader that has just been elected. */
    private RaftState startLease(RaftState state, Effects<RaftMessage> effects) {
        return options.reads() == ReadMode.LEASE
                        && state.role() instanceof Leader leader
                        && leader.lease().equals(Lease.NONE)
                ? leases.sendHeartbeats(state, leader, effects)
                : state;
    }

    private RaftState onPersisted(RaftState state, long token, Effects<RaftMessage> effects) {
        return switch (state.role()) {
            case Leader leader -> advance(replication.onPersisted(state, leader, token, effects), effects);
            case Candidate candidate -> startLease(elections.onPersisted(state, candidate, token, effects), effects);
            case Follower follower -> following.onPersisted(state, follower, token, effects);
            case PreCandidate candidate -> {
                effects.explain(() -> Reasons.lateWrite(state, token));
                yield state;
            }
        };
    }

    private RaftState onRequest(RaftState state, ClientRequest request, Effects<RaftMessage> effects) {
        boolean readOnly = request.command().readOnly();
        if (readOnly && options.reads() == ReadMode.STALE) {
            effects.explain(() -> "answers from its own state, which may be out of date: it has applied "
                    + Reasons.entries(1, state.lastApplied()));
            effects.read(request);
            return state;
        }
        if (readOnly && state.role() instanceof Follower follower && followerReading.serves(follower)) {
            return followerReading.onRead(state, follower, request, effects);
        }
        if (!(state.role() instanceof Leader leader)) {
            effects.explain(() -> state.role().leaderHint().isPresent()
                    ? "sends the client to its leader "
                            + state.role().leaderHint().get() + " (Raft §8)"
                    : "cannot serve the client: it does not lead, and knows no leader (Raft §8)");
            effects.reply(request.id(), new Reply.NotLeader(state.role().leaderHint()));
            return state;
        }
        if (request.command() instanceof Administration command) {
            return reads.advance(onAdministration(state, leader, request.id(), command, effects), effects);
        }
        Optional<Handover> handover = leader.tasks().handover();
        if (handover.isPresent() && !readOnly) {
            // During a leadership transfer the leader accepts no new writes (dissertation §3.10).
            effects.explain(() -> "accepts no writes while " + handover.get().to()
                    + " takes over, and sends the client there (Raft dissertation §3.10)");
            effects.reply(
                    request.id(), new Reply.NotLeader(Optional.of(handover.get().to())));
            return state;
        }
        return readOnly
                ? reads.onRead(state, leader, request, effects)
                : replication.onWrite(state, leader, request, effects);
    }

    private RaftState onAdministration(
            RaftState state, Leader leader, RequestId id, Administration command, Effects<RaftMessage> effects) {
        return command instanceof Administration.TransferLeadership handover
                ? transfer.onRequest(state, leader, id, handover.to(), effects)
                : reconfiguration.onRequest(state, leader, id, command, effects);
    }

    private RaftState onTimeout(RaftState state, RaftTimer timer, Effects<RaftMessage> effects) {
        if (state.role() instanceof Leader leader) {
            return switch (timer) {
                case HEARTBEAT -> onHeartbeatTimeout(state, PreferredLeaders.onHeartbeat(leader), effects);
                case CHECK_QUORUM -> checkQuorum(state, leader, effects);
                case CATCH_UP -> reconfiguration.onCatchUpTimeout(state, leader, effects);
                case TRANSFER -> transfer.onTimeout(state, leader, effects);
                case BATCH -> replication.onBatchTimeout(state, leader, effects);
                case ELECTION -> ignore(state, timer, effects);
            };
        }
        if (timer == RaftTimer.HEARTBEAT && options.servesOnlyInQuorum() && state.role() instanceof Candidate) {
            return elections.repeatRequests(state, effects);
        }
        return timer == RaftTimer.ELECTION
                ? elections.onElectionTimeout(state, effects)
                : ignore(state, timer, effects);
    }

    private static RaftState ignore(RaftState state, RaftTimer timer, Effects<RaftMessage> effects) {
        effects.explain(() -> timer == RaftTimer.ELECTION
                ? "starts no election: it leads already"
                : "does nothing: only a leader has this timer");
        return state;
    }

    private RaftState onHeartbeatTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        if (options.reads() == ReadMode.LEASE) {
            transitions.restartHeartbeatTimer(effects);
            return leases.sendHeartbeats(state, leader, effects);
        }
        return replication.onHeartbeatTimeout(state, leader, effects);
    }

    /** Makes a leader step down if a majority has not replied for an election timeout (dissertation §6.2). */
    private RaftState checkQuorum(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        boolean led = Counting.isQuorum(state, leader, Progress::active);
        effects.explain(() -> {
            String share = Counting.voters(state, leader, Progress::active, "kept in touch");
            return (led ? "still leads: " + share : "steps down, for it may be cut off: " + Reasons.tooFew(share))
                    + " (Raft dissertation §6.2)";
        });
        if (!led) {
            return transitions.toFollower(state, state.currentTerm(), Optional.empty(), effects);
        }
        return awaitQuorum(state, leader, effects);
    }

    private RaftState awaitQuorum(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        transitions.restartCheckQuorumTimer(effects);
        return state.withRole(leader.withProgress(leader.progress().map((peer, progress) -> progress.inactive())));
    }
}
