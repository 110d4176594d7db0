package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accept;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accepted;
import dev.drydock.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.drydock.paxos.multi.MultiPaxosMessage.Nack;
import dev.drydock.paxos.multi.MultiPaxosMessage.Prepare;
import dev.drydock.paxos.multi.MultiPaxosMessage.Promise;
import dev.drydock.paxos.multi.MultiPaxosRecord.AcceptedValues;
import dev.drydock.paxos.multi.MultiPaxosRecord.Promised;
import dev.drydock.paxos.multi.log.Acceptance;
import dev.drydock.paxos.multi.log.Log;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.paxos.multi.role.Follower;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import java.util.ArrayList;
import java.util.List;

/** The acceptor: phases 1b and 2b ("Paxos Made Simple", section 2.2). */
final class Acceptor {
    private final LeaseGrants leases;
    private final Transitions transitions;
    private final Learner learner;
    private final Batches batches;

    Acceptor(MultiPaxosOptions options, Transitions transitions, Learner learner) {
        this.leases = new LeaseGrants(options);
        this.transitions = transitions;
        this.learner = learner;
        this.batches = new Batches(options);
    }

    /**
     * If an acceptor receives a prepare request with number n greater than that of any prepare request to which it has
     * already responded, then it responds with a promise not to accept any more proposals numbered less than n and with
     * the highest-numbered proposal that it has accepted (phase 1b).
     */
    MultiPaxosState onPrepare(MultiPaxosState state, NodeId from, Prepare request, Effects<MultiPaxosMessage> effects) {
        if (isRemoved(state, from, request)) {
            // The candidate has been removed and does not know it. It must learn this, and must not disturb the group.
            effects.explain(() -> MultiPaxosReasons.wasRemoved(from));
            return learner.onCatchUp(state, from, new CatchUp(request.firstSlot(), 0, 0), effects);
        }
        if (!admits(state, from, request.ballot(), request.takesOver(), effects)) {
            return state.withHeard(request.ballot());
        }
        MultiPaxosState promised = state;
        if (request.ballot().isAfter(state.promisedBallot())) {
            effects.persist(new Promised(request.ballot()));
            promised = transitions.toFollower(state, state.withPromised(request.ballot()), effects);
        } else {
            // The promise was made before, and may still be being written.
            effects.awaitPersisted();
        }
        Promise promise = promise(promised.log(), request);
        effects.explain(() -> MultiPaxosReasons.promises(
                request, state.promisedBallot(), promise.accepted().size()));
        effects.send(from, promise);
        return promised;
    }

    private Promise promise(Log log, Prepare request) {
        List<Acceptance> accepted = new ArrayList<>();
        log.open().forEach((slot, proposal) -> {
            if (slot >= request.firstSlot()) {
                accepted.add(new Acceptance(slot, proposal));
            }
        });
        List<Value> chosen = batches.of(log, request.firstSlot(), log.decided());
        return new Promise(request.ballot(), request.firstSlot(), chosen, log.decided(), accepted);
    }

    /**
     * Whether the acceptor may take part in a ballot, in either phase: an Accept implies a promise too. It refuses a ballot
     * below its promise, and ignores one that a lease forbids.
     */
    private static boolean admits(
            MultiPaxosState state, NodeId from, Ballot ballot, Ballot takesOver, Effects<MultiPaxosMessage> effects) {
        if (state.promisedBallot().isAfter(ballot)) {
            refuse(state, from, ballot, effects);
            return false;
        }
        if (LeaseGrants.forbids(state, ballot, takesOver)) {
            effects.explain(
                    () -> MultiPaxosReasons.leaseForbids(ballot, state.lease().orElseThrow()));
            return false;
        }
        return true;
    }

    /**
     * Refuses a ballot, once the promise of the higher one is durable. If refusals were sent sooner, two nodes whose
     * disks are slower than their timers could preempt each other for ever, each before its own promise is of any use
     * ("Paxos Made Simple", section 2.4, on progress).
     */
    private static void refuse(MultiPaxosState state, NodeId from, Ballot asked, Effects<MultiPaxosMessage> effects) {
        effects.explain(() -> MultiPaxosReasons.refuses(asked, state.promisedBallot()));
        effects.awaitPersisted();
        effects.send(from, new Nack(asked, state.promisedBallot()));
    }

    /**
     * Whether the candidate has been removed from the group, as far as this node knows, and knows of no later slots
     * than this node.
     */
    private static boolean isRemoved(MultiPaxosState state, NodeId from, Prepare request) {
        return !state.configurations().include(from) && request.firstSlot() <= state.decided() + 1;
    }

    /**
     * If an acceptor receives an accept request for a proposal numbered n, it accepts the proposal unless it has already
     * responded to a prepare request having a number greater than n (phase 2b).
     */
    MultiPaxosState onAccept(MultiPaxosState state, NodeId from, Accept request, Effects<MultiPaxosMessage> effects) {
        if (!admits(state, from, request.ballot(), Ballot.NONE, effects)) {
            return state.withHeard(request.ballot());
        }
        effects.explain(() -> MultiPaxosReasons.accepts(state, from, request));
        MultiPaxosState accepting = followLeader(state, from, request.ballot(), effects);
        MultiPaxosState accepted = accept(accepting, request, effects);
        long lastSlot = lastAccepted(accepted.log(), request);
        // If the leader knows a slot to be chosen, and this node has accepted the leader's value for it, that value is
        // chosen.
        MultiPaxosState learned = learner.decideAccepted(accepted, chosenHere(accepted.log(), request), effects);
        effects.send(
                from,
                new Accepted(request.ballot(), request.firstSlot(), lastSlot, learned.decided(), request.sequence()));
        return request.values().isEmpty() ? heartbeat(learned, from, request, effects) : learned;
    }

    /** Follows the sender, which leads this ballot. */
    private MultiPaxosState followLeader(
            MultiPaxosState state, NodeId from, Ballot ballot, Effects<MultiPaxosMessage> effects) {
        MultiPaxosState promised = state;
        if (ballot.isAfter(state.promisedBallot())) {
            effects.persist(new Promised(ballot));
            promised = state.withPromised(ballot);
        }
        answerOperator(state, from, effects);
        return leases.grant(transitions.follow(state, promised, from, effects), effects);
    }

    /** Answers the operator that requested a leadership transfer from this node, once there is a new leader. */
    private static void answerOperator(MultiPaxosState state, NodeId leader, Effects<MultiPaxosMessage> effects) {
        state.role()
                .handingOver()
                .ifPresent(handover -> handover.request()
                        .ifPresent(id -> effects.reply(
                                id,
                                handover.to().equals(leader)
                                        ? new Reply.Answered(new Administration.Done())
                                        : new Reply.Refused(leader + " leads instead of " + handover.to()))));
    }

    private static MultiPaxosState accept(MultiPaxosState state, Accept request, Effects<MultiPaxosMessage> effects) {
        int known = 0;
        while (known < request.values().size()
                && state.log().hasAccepted(request.firstSlot() + known, request.ballot())) {
            known++;
        }
        if (known == request.values().size()) {
            // The reply covers acceptances that may still be being written.
            effects.awaitPersisted();
            return state;
        }
        long first = request.firstSlot() + known;
        List<Value> news = known == 0
                ? request.values()
                : request.values().subList(known, request.values().size());
        effects.persist(new AcceptedValues(request.ballot(), state.decided(), first, news));
        return state.withLog(state.log().accept(request.ballot(), first, news));
    }

    /**
     * Returns the last slot of those, from the request's first slot on, that are all accepted in its ballot or known to
     * be chosen.
     */
    private static long lastAccepted(Log log, Accept request) {
        long slot = Math.max(request.firstSlot() - 1, log.decided());
        return log.acceptedThrough(slot + 1, Long.MAX_VALUE, request.ballot());
    }

    private static long chosenHere(Log log, Accept request) {
        return log.acceptedThrough(log.decided() + 1, request.decided(), request.ballot());
    }

    /**
     * Handles a heartbeat. The node requests values if it still lacks what the leader knew at the previous heartbeat
     * and the leader will not repeat them by itself. These are values chosen before the leader's ballot, and values
     * that the leader believes this node to have. The latter can happen after a crash, since a node need not persist
     * that a value is chosen.
     */
    private MultiPaxosState heartbeat(
            MultiPaxosState state, NodeId from, Accept request, Effects<MultiPaxosMessage> effects) {
        if (!(state.role() instanceof Follower follower)) {
            return state;
        }
        long repeatsFrom = Math.max(request.repeatsFrom(), request.firstSlot());
        int patience = Math.max(0, follower.patience() - 1);
        if (patience == 0 && state.decided() < follower.heardDecided() && state.decided() + 1 < repeatsFrom) {
            learner.ask(state, from, effects);
            patience = learner.patience();
        }
        return state.withRole(follower.heard(request.decided()).waiting(patience));
    }
}
