package dev.drydock.raft;

import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.replication.Progress;
import dev.drydock.raft.role.Leader;
import dev.drydock.raft.role.LeaderTasks;
import dev.drydock.raft.role.LeaderTasks.Handover;
import java.util.Optional;

/**
 * Leadership transfer (dissertation §3.10): the prior leader stops accepting writes, brings the target's log up to date
 * with its own, and sends TimeoutNow. The target starts an election at once. It is likely to win, because its log is
 * complete and voters need not wait until they stop hearing from the prior leader. If the target has not taken over
 * after about an election timeout, the leader aborts the transfer and accepts writes again.
 */
final class Transfer {
    private final Transitions transitions;
    private final PreferredLeaders preferred;

    Transfer(RaftOptions options, Transitions transitions) {
        this.transitions = transitions;
        this.preferred = new PreferredLeaders(options);
    }

    RaftState onRequest(
            RaftState state, Leader leader, RequestId request, Optional<NodeId> wanted, Effects<RaftMessage> effects) {
        if (wanted.equals(Optional.of(state.self()))) {
            return state.withRole(Reads.confirm(leader, request, effects));
        }
        Optional<Handover> underWay = leader.tasks().handover();
        if (underWay.flatMap(Handover::request).equals(Optional.of(request))) {
            effects.explain(() -> "is making this transfer already, and answers when it ends");
            return state;
        }
        Optional<NodeId> to = wanted.or(() -> bestPrepared(state, leader));
        Optional<String> problem = underWay.isPresent()
                ? Optional.of("the leadership is being handed over to "
                        + underWay.get().to())
                : problem(state, leader, to);
        if (problem.isPresent()) {
            Reasons.refuse(request, problem.get(), effects);
            return state;
        }
        return begin(state, leader, new Handover(to.orElseThrow(), Optional.of(request), false), effects);
    }

    private static Optional<String> problem(RaftState state, Leader leader, Optional<NodeId> to) {
        if (to.isEmpty()) {
            return Optional.of("there is no other voter to hand the leadership to");
        }
        if (!state.configuration().isVoter(to.get())) {
            return Optional.of(to.get() + " is not a voter, so it cannot lead");
        }
        return leader.tasks().doubts(to.get())
                ? Optional.of(to.get() + " cannot lead, for its journal was corrupt")
                : Optional.empty();
    }

    private RaftState begin(RaftState state, Leader leader, Handover handover, Effects<RaftMessage> effects) {
        effects.explain(() -> "hands its leadership to " + handover.to()
                + ", and accepts no writes meanwhile (Raft dissertation §3.10)");
        transitions.restartTransferTimer(effects);
        LeaderTasks handing = Batching.redirect(leader.tasks(), Optional.of(handover.to()), effects)
                .withHandover(Optional.of(handover));
        return advance(state.withRole(leader.withTasks(handing)), effects);
    }

    /** Sends TimeoutNow once the target's log matches the leader's. */
    RaftState advance(RaftState state, Effects<RaftMessage> effects) {
        if (!(state.role() instanceof Leader leader)
                || leader.tasks().handover().isEmpty()) {
            return state;
        }
        Handover handover = leader.tasks().handover().get();
        boolean caughtUp = leader.progress()
                .get(handover.to())
                .filter(progress -> progress.matchIndex() == state.log().lastIndex())
                .isPresent();
        if (handover.asked() || !caughtUp) {
            return state;
        }
        effects.explain(() -> "asks " + handover.to()
                + " to start an election at once, now that it has the whole log (Raft dissertation §3.10)");
        effects.send(handover.to(), new TimeoutNow(state.currentTerm(), state.self()));
        Handover asked = new Handover(handover.to(), handover.request(), true);
        LeaderTasks waiting = leader.tasks().withHandover(Optional.of(asked));
        return state.withRole(Leases.forfeit(leader).withTasks(waiting));
    }

    /** Aborts a transfer whose target has not taken over in time, and accepts writes again. */
    RaftState onTimeout(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        Optional<Handover> handover = leader.tasks().handover();
        if (handover.isEmpty()) {
            effects.explain(() -> "has no leadership transfer to give up");
            return state;
        }
        NodeId to = handover.get().to();
        effects.explain(() -> "gives up the transfer and accepts writes again: " + to
                + " has not taken over within an election timeout (Raft dissertation §3.10)");
        handover.get()
                .request()
                .ifPresent(request -> effects.reply(
                        request, new Reply.Refused(to + " did not take over within an election timeout")));
        LeaderTasks rest = preferred.afterFailure(leader.tasks().withHandover(Optional.empty()), to);
        return state.withRole(leader.withTasks(rest));
    }

    /** Completes the transfer when the target requests votes in a later term, for which this leader steps down. */
    static void onRequestVote(RaftState state, RequestVote request, Effects<RaftMessage> effects) {
        if (state.role() instanceof Leader leader
                && request.leadershipTransfer()
                && request.term() > state.currentTerm()) {
            leader.tasks()
                    .handover()
                    .filter(handover -> handover.to().equals(request.candidateId()))
                    .flatMap(Handover::request)
                    .ifPresent(operator -> effects.reply(operator, new Reply.Answered(new Administration.Done())));
        }
    }

    /** Transfers the leadership to a preferred node that has just replied, if it has caught up. */
    RaftState transferToPreferred(RaftState state, NodeId from, Effects<RaftMessage> effects) {
        if (!(state.role() instanceof Leader leader) || !preferred.isWanted(state, leader, from)) {
            return state;
        }
        return preferred.hasCaughtUp(state, leader, from)
                ? begin(state, leader, new Handover(from, Optional.empty(), false), effects)
                : state.withRole(preferred.nextRound(state, leader, from));
    }

    /** Asks the most up-to-date voter to start an election at once, because this leader is no longer a member. */
    void askSuccessor(RaftState state, Leader leader, Effects<RaftMessage> effects) {
        bestPrepared(state, leader)
                .ifPresent(node -> effects.send(node, new TimeoutNow(state.currentTerm(), state.self())));
    }

    private static Optional<NodeId> bestPrepared(RaftState state, Leader leader) {
        Optional<NodeId> best = Optional.empty();
        long furthest = -1;
        for (NodeId voter : state.configuration().voters()) {
            Optional<Progress> progress = leader.progress().get(voter);
            boolean further = progress.isPresent() && progress.get().matchIndex() > furthest;
            if (further && !leader.tasks().doubts(voter)) {
                best = Optional.of(voter);
                furthest = progress.get().matchIndex();
            }
        }
        return best;
    }
}
