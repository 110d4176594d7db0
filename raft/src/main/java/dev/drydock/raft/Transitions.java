package dev.drydock.raft;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.WriteToken;
import dev.drydock.raft.RaftRecord.TermAndVote;
import dev.drydock.raft.read.ReadMode;
import dev.drydock.raft.role.Candidate;
import dev.drydock.raft.role.Follower;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.PreCandidate;
import dev.drydock.raft.role.RaftRole;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Changes the role and the term of a node, and sets the timers that belong to them (Figure 4). All such changes are
 * made here.
 *
 * <pre>
 *  from              to            when
 *  any               Follower      a higher term is seen, or a message from the leader of the current term arrives
 *  Follower          PreCandidate  the election timeout elapses (with pre-vote)
 *  PreCandidate      PreCandidate  it elapses again
 *  PreCandidate      Candidate     a majority would grant its vote
 *  Follower          Candidate     the election timeout elapses (without pre-vote)
 *  Candidate         Candidate     it elapses again (without pre-vote), in the next term
 *  Candidate         PreCandidate  it elapses again (with pre-vote)
 *  Candidate         Leader        a majority granted its vote
 *  Leader            Follower      also when a majority stops replying (with check-quorum), or it is removed from the group
 *  Follower          Candidate     the leader asks it to take over
 * </pre>
 */
final class Transitions {
    private final RaftOptions options;
    private final TimeRange timeouts;

    Transitions(RaftOptions options) {
        this.options = options;
        this.timeouts = options.timeouts();
    }

    /** If a message contains a term higher than the current one: adopt it, convert to follower (§5.1). */
    RaftState adoptTerm(RaftState state, long term, Effects<RaftMessage> effects) {
        if (term <= state.currentTerm()) {
            return state;
        }
        effects.explain(() -> ElectionReasons.laterTerm(state, term));
        effects.persist(new TermAndVote(term, Optional.empty()));
        return toFollower(state, term, Optional.empty(), effects);
    }

    /**
     * Becomes a follower. If the term is new, there is no vote in it yet; the caller must persist the term. The leader
     * of the term is not confirmed, but may be known from elsewhere, as a hint for clients.
     *
     * <p>A follower that hears from a leader keeps ignoring candidates, even in a later term, because that leader's lease
     * may count on it. Only {@link #released} ends that.
     */
    RaftState toFollower(RaftState state, long term, Optional<NodeId> hint, Effects<RaftMessage> effects) {
        Optional<NodeId> vote = term > state.currentTerm() ? Optional.empty() : state.votedFor();
        redirectReads(state, hint, effects);
        boolean hears = state.role() instanceof Follower follower && follower.hearsLeader();
        RaftState following =
                become(state.withTermAndVote(term, vote), state, hears ? Follower.BOUND : Follower.LEADERLESS, effects);
        if (state.role() instanceof Leader leader) {
            Batching.redirect(leader.tasks(), hint, effects);
            effects.cancelTimer(RaftTimer.HEARTBEAT);
            effects.cancelTimer(RaftTimer.CHECK_QUORUM);
            effects.cancelTimer(RaftTimer.CATCH_UP);
            effects.cancelTimer(RaftTimer.TRANSFER);
            restartElectionTimer(effects);
        } else if (options.ticks() && term > state.currentTerm() && !hears) {
            restartElectionTimer(effects);
        }
        return following;
    }

    /** Redirects pending reads, which can no longer be confirmed. Writes get no answer: they may still be committed. */
    private static void redirectReads(RaftState state, Optional<NodeId> hint, Effects<RaftMessage> effects) {
        switch (state.role()) {
            case Leader leader -> Reads.redirect(leader, hint, effects);
            case Follower follower ->
                follower.reads().all().forEach(read -> effects.reply(read.id(), new Reply.NotLeader(hint)));
            default -> {
                // A candidate has no reads.
            }
        }
    }

    /** Follows the leader of this term, its own or a higher one, after a message from it (§5.2). */
    RaftState follow(RaftState state, long term, NodeId leader, Effects<RaftMessage> effects) {
        RaftState following = state;
        if (term > state.currentTerm()) {
            effects.persist(new TermAndVote(term, Optional.empty()));
        }
        if (term > state.currentTerm() || !(state.role() instanceof Follower)) {
            following = toFollower(state, term, Optional.of(leader), effects);
        }
        awaitLeader(effects);
        Follower follower = (Follower) following.role();
        if (options.reads() == ReadMode.LEASE && follower.durableIndex() == 0) {
            // Any reply renews the lease, which the node can honour after a crash only if its term is durable. It knows
            // that
            // once a write of this term is confirmed.
            effects.awaitPersisted();
        }
        boolean hears = options.followersTrackLeader();
        boolean known = follower.leader().isPresent() && follower.leader().get().equals(leader);
        if (!known) {
            effects.explain(() -> ElectionReasons.follows(state, term, leader));
            effects.note(new Note.LeaderKnown(leader, term));
            return following.withRole(Follower.of(leader, hears));
        }
        return follower.hearsLeader() == hears ? following : following.withRole(follower.withHearsLeader(hears));
    }

    /** Asks for pre-votes, in the current term (dissertation §9.6). */
    RaftState toPreCandidate(RaftState state, Effects<RaftMessage> effects) {
        redirectReads(state, Optional.empty(), effects);
        restartElectionTimer(effects);
        return become(state, state, new PreCandidate(new TreeSet<>()).with(state.self()), effects);
    }

    /**
     * On conversion to candidate: increment currentTerm, vote for self, reset election timer (§5.2). The candidate's
     * own vote counts, like any other, once it is durable.
     */
    RaftState toCandidate(RaftState state, Effects<RaftMessage> effects) {
        redirectReads(state, Optional.empty(), effects);
        RaftState standing = state.withTermAndVote(state.currentTerm() + 1, Optional.of(state.self()));
        effects.persist(new TermAndVote(standing.currentTerm(), standing.votedFor()));
        effects.notifyPersisted(WriteToken.ofVote(standing.currentTerm()));
        awaitWinner(effects);
        return become(standing, state, new Candidate(new TreeSet<>()), effects);
    }

    /** Becomes the leader of the current term. */
    RaftState toLeader(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        effects.cancelTimer(RaftTimer.ELECTION);
        if (options.servesOnlyInQuorum()) {
            // Ranked elections draw nothing, so every trial would otherwise have its heartbeats at the same times.
            effects.setTimer(RaftTimer.HEARTBEAT, 1, options.heartbeat().toNanos());
        } else {
            restartHeartbeatTimer(effects);
        }
        if (options.checkQuorum() || options.servesOnlyInQuorum()) {
            restartCheckQuorumTimer(effects);
        }
        return become(state, state, leader, effects);
    }

    /** Sets the election timer to a new random timeout from a fixed range (§5.2). */
    void restartElectionTimer(Effects<RaftMessage> effects) {
        if (options.ranked()) {
            long delay = options.electionDelay().toNanos();
            effects.setTimer(RaftTimer.ELECTION, delay, delay);
        } else {
            awaitWinner(effects);
        }
    }

    /** Restarts the election timer after a vote. Ranked elections need no randomness. */
    void awaitWinner(Effects<RaftMessage> effects) {
        effects.setTimer(
                RaftTimer.ELECTION, timeouts.minNanos(), options.ranked() ? timeouts.minNanos() : timeouts.maxNanos());
    }

    /**
     * Restarts the election timer after a message from the leader. If followers must ignore candidates while they hear
     * from their leader, it runs in two parts: the minimum timeout, during which they do, and the random rest ({@link
     * #awaitRandomPart}). Together they have the usual distribution. This needs neither a clock nor a second timer.
     */
    void awaitLeader(Effects<RaftMessage> effects) {
        if (options.followersTrackLeader()) {
            long min = options.electionTimeout().minNanos();
            effects.setTimer(RaftTimer.ELECTION, min, min);
        } else {
            restartElectionTimer(effects);
        }
    }

    /** Accepts candidates again, because the minimum election timeout has passed without a message from the leader. */
    RaftState awaitRandomPart(RaftState state, Effects<RaftMessage> effects) {
        effects.explain(
                () -> (options.watchConnections() ? "has lost its leader" : "has not heard from its leader recently")
                        + ": it can vote again, and starts an election at its next timeout, after a "
                        + (options.ranked() ? "fixed" : "random") + " delay (Raft dissertation §4.2.3)");
        if (options.ranked()) {
            restartElectionTimer(effects);
        } else {
            effects.setTimer(RaftTimer.ELECTION, 0, timeouts.maxNanos() - timeouts.minNanos());
        }
        if (options.servesOnlyInQuorum()) {
            // Its role stays the same, but it stops serving.
            effects.note(new Note.RoleChanged(state.kind(), state.currentTerm()));
        }
        RaftState free = released(state);
        return options.watchConnections() ? toFollower(free, state.currentTerm(), Optional.empty(), effects) : free;
    }

    /** Lets a follower heed candidates again: its timer has ended, or no lease can forbid the election. */
    static RaftState released(RaftState state) {
        return state.role() instanceof Follower follower && follower.hearsLeader()
                ? state.withRole(follower.withHearsLeader(false))
                : state;
    }

    void restartCatchUpTimer(Effects<RaftMessage> effects) {
        long interval = options.electionTimeout().minNanos();
        effects.setTimer(RaftTimer.CATCH_UP, interval, interval);
    }

    void restartTransferTimer(Effects<RaftMessage> effects) {
        long interval = options.electionTimeout().minNanos();
        effects.setTimer(RaftTimer.TRANSFER, interval, interval);
    }

    void restartHeartbeatTimer(Effects<RaftMessage> effects) {
        long interval = options.heartbeat().toNanos();
        effects.setTimer(RaftTimer.HEARTBEAT, interval, interval);
    }

    void restartCheckQuorumTimer(Effects<RaftMessage> effects) {
        long interval = options.electionTimeout().minNanos();
        effects.setTimer(RaftTimer.CHECK_QUORUM, interval, interval);
    }

    private static RaftState become(RaftState state, RaftState before, RaftRole role, Effects<RaftMessage> effects) {
        RaftState after = state.withRole(role);
        if (after.kind() != before.kind() || state.currentTerm() != before.currentTerm()) {
            effects.note(new Note.RoleChanged(after.kind(), state.currentTerm()));
        }
        return after;
    }
}
