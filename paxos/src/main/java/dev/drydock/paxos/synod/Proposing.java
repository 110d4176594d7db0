package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.log.Decision;
import dev.drydock.paxos.log.LogKeeper;
import dev.drydock.paxos.log.Value;
import dev.drydock.paxos.synod.Proposer.Phase;
import dev.drydock.paxos.synod.Proposer.Promised;
import dev.drydock.paxos.synod.SynodMessage.Accept;
import dev.drydock.paxos.synod.SynodMessage.Accepted;
import dev.drydock.paxos.synod.SynodMessage.Nack;
import dev.drydock.paxos.synod.SynodMessage.Prepare;
import dev.drydock.paxos.synod.SynodMessage.Promise;
import dev.drydock.paxos.synod.SynodRecord.AcceptedProposal;
import dev.drydock.paxos.synod.SynodRecord.PromisedBallot;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimeRange;

/** Takes the proposer through the two phases (section 2.2), up to the learner (section 2.3). */
final class Proposing {
    private final SynodOptions options;
    private final LogKeeper<SynodMessage> keeper;

    Proposing(SynodOptions options, LogKeeper<SynodMessage> keeper) {
        this.options = options;
        this.keeper = keeper;
    }

    /**
     * Proposes the waiting requests, each for the first slot that is not known to be decided, unless this node is
     * waiting to let another proposer finish.
     */
    SynodState proposeWaiting(SynodState state, Effects<SynodMessage> effects) {
        if (state.watch().backoff() || state.log().pending().queue().isEmpty()) {
            return state;
        }
        SynodState now = state;
        for (int open = state.proposals(); open < options.pipeline(); open++) {
            ClientRequest request = now.log().pending().first().orElse(null);
            if (request == null) {
                return now;
            }
            now = now.with(now.log().with(now.log().pending().firstProposed()));
            now = propose(now, firstFree(now), new Value.Asked(request), effects);
        }
        return now;
    }

    /** Returns the first slot that is not known to be decided and for which this node has no proposal. */
    private static long firstFree(SynodState state) {
        long slot = state.log().decided().firstUndecided();
        while (state.log().decided().isDecided(slot)
                || state.instance(slot).proposer().isPresent()) {
            slot++;
        }
        return slot;
    }

    /** Proposes a value for a slot, or waits if another proposer is active there (section 2.4). */
    SynodState propose(SynodState state, long slot, Value wanted, Effects<SynodMessage> effects) {
        Instance instance = state.instance(slot);
        Ballot promised = instance.acceptor().promisedBallot();
        boolean free = promised.equals(Ballot.NONE)
                || promised.proposer() == state.group().self().number();
        SynodState wanting = state.with(slot, instance.with(Proposer.waiting(wanted, promised)));
        if (free) {
            return prepare(wanting, slot, effects);
        }
        effects.explain(() -> SynodReasons.letsFinish(slot, wanted, promised));
        return backOff(wanting, effects);
    }

    /**
     * Proposes again for a slot: another request if its own has been answered meanwhile; nothing if no request is
     * waiting.
     */
    SynodState tryAgain(SynodState state, long slot, Effects<SynodMessage> effects) {
        Instance instance = state.instance(slot);
        Proposer<Value> proposer = instance.proposer().orElseThrow();
        if (!(proposer.wanted() instanceof Value.Asked(ClientRequest request))
                || state.log().pending().isWaiting(request)) {
            return prepare(state, slot, effects);
        }
        ClientRequest next = state.log().pending().first().orElse(null);
        if (next == null) {
            effects.explain(() -> SynodReasons.givesUp(slot));
            return state.with(slot, instance.withoutProposer());
        }
        SynodState taken = state.with(state.log().with(state.log().pending().firstProposed()));
        return prepare(taken.with(slot, instance.with(proposer.wanting(new Value.Asked(next)))), slot, effects);
    }

    /** Phase 1(a). The node's own promise is durable before the number is used in phase 2. */
    SynodState prepare(SynodState state, long slot, Effects<SynodMessage> effects) {
        Instance instance = state.instance(slot);
        NodeId self = state.group().self();
        Acceptor<Value> acceptor = instance.acceptor();
        Proposer<Value> proposer = instance.proposer().orElseThrow().prepare(self, acceptor.promisedBallot());
        effects.explain(() -> SynodReasons.prepares(slot, proposer));
        state.group().broadcast(new Prepare(slot, proposer.ballot()), effects);
        effects.persist(new PromisedBallot(slot, proposer.ballot()));
        effects.notifyPersisted(WriteToken.ofPromise(slot, proposer.ballot()));
        return state.with(
                slot, instance.with(acceptor.promise(proposer.ballot())).with(proposer));
    }

    SynodState onPromise(SynodState state, NodeId from, Promise promise, Effects<SynodMessage> effects) {
        return count(
                state,
                promise.slot(),
                promise.ballot(),
                new Promised<>(from, promise.acceptedBallot(), promise.acceptedValue()),
                effects);
    }

    /** Passes the response of the node's own acceptor, which is durable, to the node's own proposer and learner. */
    SynodState onPersisted(SynodState state, long token, Effects<SynodMessage> effects) {
        long slot = WriteToken.slot(token);
        Instance instance = state.instance(slot);
        Acceptor<Value> acceptor = instance.acceptor();
        Ballot ballot = instance.proposer().map(Proposer::ballot).orElse(Ballot.NONE);
        NodeId self = state.group().self();
        if (token == WriteToken.ofPromise(slot, ballot)
                && acceptor.promisedBallot().equals(ballot)) {
            return count(
                    state,
                    slot,
                    ballot,
                    new Promised<>(self, acceptor.acceptedBallot(), acceptor.acceptedValue()),
                    effects);
        }
        return token == WriteToken.ofAcceptance(slot, ballot)
                ? onAccepted(state, self, new Accepted(slot, ballot), effects)
                : state;
    }

    private SynodState count(
            SynodState state, long slot, Ballot ballot, Promised<Value> promise, Effects<SynodMessage> effects) {
        Instance instance = state.instance(slot);
        Proposer<Value> proposer = instance.proposer().orElse(null);
        if (proposer == null
                || proposer.phase() != Phase.PREPARING
                || !proposer.ballot().equals(ballot)) {
            effects.explain(() -> SynodReasons.ignoresPromise(slot, ballot, proposer));
            return state;
        }
        Proposer<Value> counted = proposer.with(promise);
        SynodState next = state.with(slot, instance.with(counted));
        int majority = state.group().majority();
        if (counted.mayPropose(majority, state.group().self())) {
            effects.explain(() -> SynodReasons.mayPropose(slot, counted));
            return requestAcceptance(next, slot, counted.propose(), effects);
        }
        effects.explain(() ->
                SynodReasons.countsPromise(counted, majority, state.group().self()));
        return next;
    }

    /** Phase 2(a): sends an accept request to each acceptor, its own included. */
    private static SynodState requestAcceptance(
            SynodState state, long slot, Proposer<Value> proposer, Effects<SynodMessage> effects) {
        Ballot ballot = proposer.ballot();
        Value value = proposer.value();
        state.group().broadcast(new Accept(slot, ballot, value), effects);
        Instance instance = state.instance(slot).with(proposer).with(Learner.of(ballot, value));
        if (instance.acceptor().mayAccept(ballot)) {
            effects.persist(new AcceptedProposal(slot, ballot, value));
            effects.notifyPersisted(WriteToken.ofAcceptance(slot, ballot));
            instance = instance.with(instance.acceptor().accept(ballot, value));
        }
        return state.with(slot, instance);
    }

    /** Counts an acceptance. With a majority the value is chosen, and the other learners are informed. */
    SynodState onAccepted(SynodState state, NodeId from, Accepted accepted, Effects<SynodMessage> effects) {
        long slot = accepted.slot();
        Instance instance = state.instance(slot);
        Learner<Value> learner = instance.learner().with(from, accepted.ballot());
        Value chosen = learner.chosen(state.group().majority()).orElse(null);
        boolean decided = state.log().decided().isDecided(slot);
        if (chosen == null || decided) {
            effects.explain(() -> SynodReasons.countsAcceptance(
                    accepted, learner, state.group().majority(), decided));
            return learner.equals(instance.learner()) ? state : state.with(slot, instance.with(learner));
        }
        effects.explain(() -> SynodReasons.isChosen(slot, learner, chosen));
        Decision decision = new Decision(slot, chosen);
        state.group().broadcast(keeper.message(decision), effects);
        return state.with(slot, instance.with(learner)).with(keeper.decide(state.log(), decision, effects));
    }

    /**
     * Abandons a proposal because another proposer has a higher number: "it is probably a good idea to abandon a
     * proposal" then (section 2.2, end).
     */
    SynodState onNack(SynodState state, NodeId from, Nack nack, Effects<SynodMessage> effects) {
        Instance instance = state.instance(nack.slot());
        Proposer<Value> proposer = instance.proposer().orElse(null);
        if (proposer == null
                || proposer.phase() == Phase.WAITING
                || !proposer.ballot().equals(nack.ballot())) {
            effects.explain(() -> SynodReasons.ignores(nack));
            return state;
        }
        effects.explain(() -> SynodReasons.isPreempted(nack, from));
        return abandon(state, nack.slot(), proposer.preempted(nack.promisedBallot()), effects);
    }

    SynodState abandon(SynodState state, long slot, Proposer<Value> preempted, Effects<SynodMessage> effects) {
        return backOff(state.with(slot, state.instance(slot).with(preempted)), effects);
    }

    /**
     * Waits a random time, which grows with the number of preemptions in a row, so that one of two competing proposers
     * succeeds.
     */
    SynodState backOff(SynodState state, Effects<SynodMessage> effects) {
        if (state.watch().backoff()) {
            return state;
        }
        TimeRange range = options.backoffAfter(state.preemptions());
        effects.setTimer(SynodTimer.BACKOFF, range.minNanos(), range.maxNanos());
        return state.withPreemptions(state.preemptions() + 1).with(state.watch().withBackoff(true));
    }
}
