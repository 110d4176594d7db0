package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.log.DecidedLog;
import dev.drydock.paxos.log.LogKeeper;
import dev.drydock.paxos.log.ReplicatedLog;
import dev.drydock.paxos.log.Value;
import dev.drydock.paxos.synod.Proposer.Phase;
import dev.drydock.paxos.synod.SynodMessage.Accept;
import dev.drydock.paxos.synod.SynodMessage.Prepare;
import dev.drydock.paxos.synod.SynodRecord.AcceptedProposal;
import dev.drydock.paxos.synod.SynodRecord.PromisedBallot;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Timers, work after decisions, and the records written at the end of a step. */
final class Upkeep {
    private final SynodOptions options;
    private final LogKeeper<SynodMessage> keeper;
    private final Proposing proposing;

    Upkeep(SynodOptions options, LogKeeper<SynodMessage> keeper, Proposing proposing) {
        this.options = options;
        this.keeper = keeper;
        this.proposing = proposing;
    }

    /** Finishes a step. Called at the end of each. */
    @SuppressWarnings("ReferenceEquality") // what is the same object has not changed
    SynodState finish(SynodState before, SynodState after, Effects<SynodMessage> effects) {
        if (after == before) {
            return after;
        }
        SynodState state = after.log().decided() == before.log().decided() ? after : forgetDecided(after, effects);
        state = proposing.proposeWaiting(state, effects);
        state = watch(state, effects);
        if (state.log() != before.log()) {
            LongMap<Instance> instances = state.instances();
            keeper.write(before.log(), state.log(), () -> acceptors(instances), effects);
        }
        return state;
    }

    /**
     * Drops the instances of decided slots. A request that lost its slot is proposed for the next one, after a pause.
     */
    private SynodState forgetDecided(SynodState state, Effects<SynodMessage> effects) {
        DecidedLog decided = state.log().decided();
        LongMap<Instance> instances = state.instances();
        SynodState rest = state.with(decided.undecided(instances));
        boolean lost = false;
        long last = decided.lastDecided();
        for (long next = instances.keyAbove(0); next > 0 && next <= last; next = instances.keyAbove(next)) {
            long slot = next;
            Optional<Proposer<Value>> proposer = instances.find(slot).proposer();
            if (proposer.isEmpty() || !decided.isDecided(slot)) {
                continue;
            }
            Value wanted = proposer.get().wanted();
            if (wanted.equals(decided.value(slot).orElse(null))) {
                rest = rest.withPreemptions(0);
            } else if (wanted instanceof Value.Asked(ClientRequest request)) {
                effects.explain(() -> SynodReasons.lost(slot, wanted, decided.value(slot)));
                ReplicatedLog log = rest.log();
                rest = rest.with(log.with(log.pending().lost(request)));
                lost = true;
            }
        }
        return lost ? proposing.backOff(rest, effects) : rest;
    }

    private SynodState watch(SynodState state, Effects<SynodMessage> effects) {
        if (state.watch().retransmit() || !(state.log().decided().hasGap() || state.proposals() > 0)) {
            return state;
        }
        long nanos = options.retransmit().toNanos();
        effects.setTimer(SynodTimer.RETRANSMIT, nanos, nanos);
        return state.with(state.watch().withRetransmit(true));
    }

    /** Returns everything that the acceptors of undecided slots must remember, as records. */
    private static List<JournalRecord> acceptors(LongMap<Instance> instances) {
        List<JournalRecord> records = new ArrayList<>();
        instances.forEach((slot, instance) -> {
            Acceptor<Value> acceptor = instance.acceptor();
            acceptor.acceptedValue()
                    .ifPresent(value -> records.add(new AcceptedProposal(slot, acceptor.acceptedBallot(), value)));
            if (acceptor.promisedBallot().isAfter(acceptor.acceptedBallot())) {
                records.add(new PromisedBallot(slot, acceptor.promisedBallot()));
            }
        });
        return records;
    }

    /** Restarts the proposers that were waiting to let others finish. */
    SynodState onBackoff(SynodState state, Effects<SynodMessage> effects) {
        SynodState now = state.with(state.watch().withBackoff(false));
        effects.explain(SynodReasons::endsPause);
        for (long slot : proposedSlots(now)) {
            if (now.instance(slot).proposer().orElseThrow().phase() == Phase.WAITING) {
                now = proposing.tryAgain(now, slot, effects);
            }
        }
        return now;
    }

    /** Repeats unanswered messages, and handles gaps. */
    SynodState onRetransmit(SynodState state, Effects<SynodMessage> effects) {
        SynodState now =
                state.with(state.watch().withRetransmit(false)).with(state.log().afterTimeout());
        List<Long> slots = proposedSlots(now);
        effects.explain(() -> SynodReasons.repeats(state, slots));
        for (long slot : slots) {
            now = remind(now, slot, effects);
        }
        return now.log().decided().hasGap() ? closeGap(now, effects) : now;
    }

    private SynodState remind(SynodState state, long slot, Effects<SynodMessage> effects) {
        Instance instance = state.instance(slot);
        Proposer<Value> proposer = instance.proposer().orElseThrow();
        Ballot promised = instance.acceptor().promisedBallot();
        if (proposer.phase() != Phase.WAITING && promised.isAfter(proposer.ballot())) {
            return proposing.abandon(state, slot, proposer.preempted(promised), effects);
        }
        for (NodeId peer : state.group().peers()) {
            if (proposer.phase() == Phase.PREPARING && !proposer.hasPromise(peer)) {
                effects.send(peer, new Prepare(slot, proposer.ballot()));
            } else if (proposer.phase() == Phase.ACCEPTING
                    && !instance.learner().acceptors().contains(peer)) {
                effects.send(peer, new Accept(slot, proposer.ballot(), proposer.value()));
            }
        }
        return state;
    }

    /**
     * Asks other nodes about a gap that remains. If no node knows its value, proposes a no-op, which reveals any value
     * that may have been chosen.
     */
    private SynodState closeGap(SynodState state, Effects<SynodMessage> effects) {
        DecidedLog decided = state.log().decided();
        SynodState now = state.with(state.watch().stuck(decided.firstUndecided()));
        int stuckFor = now.watch().stuckFor();
        List<NodeId> peers = now.group().peers();
        if (stuckFor > 0 && !peers.isEmpty()) {
            keeper.askMissing(now.log(), peers.get(stuckFor % peers.size()), effects);
        }
        for (long slot = decided.firstUndecided();
                stuckFor > 1 && slot < decided.lastDecided() && now.proposals() < options.pipeline();
                slot++) {
            if (!decided.isDecided(slot) && now.instance(slot).proposer().isEmpty()) {
                long gap = slot;
                effects.explain(() -> SynodReasons.closesGap(gap));
                now = proposing.propose(now, slot, new Value.NoOp(), effects);
            }
        }
        return now;
    }

    private static List<Long> proposedSlots(SynodState state) {
        List<Long> slots = new ArrayList<>();
        state.instances().forEach((slot, instance) -> {
            if (instance.proposer().isPresent()) {
                slots.add(slot);
            }
        });
        return slots;
    }
}
