package dev.drydock.paxos.fast;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.fast.Coordinator.Leading;
import dev.drydock.paxos.fast.Coordinator.Preparing;
import dev.drydock.paxos.fast.Coordinator.Promised;
import dev.drydock.paxos.fast.FastMessage.Any;
import dev.drydock.paxos.fast.FastMessage.Prepare;
import dev.drydock.paxos.fast.FastMessage.Promise;
import dev.drydock.paxos.fast.FastMessage.SlotVote;
import dev.drydock.paxos.fast.FastRecord.PromisedBallot;
import dev.drydock.paxos.log.DecidedLog;
import dev.drydock.paxos.log.LogKeeper;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import java.util.ArrayList;
import java.util.List;

/** Becomes coordinator: phase 1 of a ballot, for all slots at once, and the steps that follow from its result. */
final class Coordinating {
    private static final Value NO_OP = new Value.NoOp();

    private final FastOptions options;
    private final LogKeeper<FastMessage> keeper;
    private final CoordinatorChanges coordinatorChanges;
    private final CollisionRecovery collisionRecovery;

    Coordinating(
            FastOptions options,
            LogKeeper<FastMessage> keeper,
            CoordinatorChanges coordinatorChanges,
            CollisionRecovery collisionRecovery) {
        this.options = options;
        this.keeper = keeper;
        this.coordinatorChanges = coordinatorChanges;
        this.collisionRecovery = collisionRecovery;
    }

    /** Phase 1a: starts a ballot above all that this node has seen, because it has not heard from a coordinator. */
    FastState onTimeout(FastState state, Effects<FastMessage> effects) {
        if (state.coordinator() instanceof Leading) {
            return state;
        }
        NodeId self = state.group().self();
        Ballot ballot = state.watch()
                .hearing(state.acceptor().promisedBallot())
                .highest()
                .next(self);
        long firstUndecided = state.log().decided().firstUndecided();
        effects.explain(() -> FastReasons.starts(ballot, firstUndecided));
        // Prepare waits until the node's own promise is durable, so that no ballot is prepared twice. A promise reports
        // only
        // the slots from firstUndecided on, and after a crash that slot can be an earlier one.
        effects.persist(new PromisedBallot(ballot));
        state.group().broadcast(new Prepare(ballot, firstUndecided), effects);
        effects.notifyPersisted(WriteToken.ofPromise(ballot));
        coordinatorChanges.awaitCoordinator(effects);
        effects.note(new Note.RoleChanged(Role.CANDIDATE, ballot.round()));
        return state.with(state.acceptor().promise(ballot))
                .with(state.watch().hearing(ballot))
                .with(new Preparing(ballot, List.of()));
    }

    FastState onPersistedPromise(FastState state, long token, Effects<FastMessage> effects) {
        if (!(state.coordinator() instanceof Preparing preparing)
                || token != WriteToken.ofPromise(preparing.ballot())
                || !state.acceptor().promisedBallot().equals(preparing.ballot())) {
            return state;
        }
        DecidedLog decided = state.log().decided();
        Promised own = new Promised(
                state.group().self(), decided.lastApplied(), Voting.votes(state, decided.firstUndecided()));
        return count(state, preparing.with(own), effects);
    }

    FastState onPromise(FastState state, NodeId from, Promise promise, Effects<FastMessage> effects) {
        if (!(state.coordinator() instanceof Preparing preparing)
                || !preparing.ballot().equals(promise.ballot())
                || preparing.has(from)) {
            effects.explain(() -> FastReasons.needsNoPromise(promise.ballot()));
            return state;
        }
        if (promise.lastApplied() > state.log().decided().lastApplied()) {
            keeper.askMissing(state.log(), from, effects);
        }
        return count(state, preparing.with(new Promised(from, promise.lastApplied(), promise.votes())), effects);
    }

    private static FastState count(FastState state, Preparing counted, Effects<FastMessage> effects) {
        if (!isPromised(state, counted)) {
            effects.explain(() -> FastReasons.countsPromise(counted, state.quorums()));
        }
        return state.with(counted);
    }

    private static boolean isPromised(FastState state, Preparing preparing) {
        return preparing.promises().size() >= state.quorums().classic()
                && preparing.has(state.group().self());
    }

    /**
     * Finishes phase 1 once a classic quorum has promised, this node included, and the node has all decisions that they
     * know and no longer report.
     */
    FastState leadIfPrepared(FastState state, Effects<FastMessage> effects) {
        if (!(state.coordinator() instanceof Preparing preparing) || !isPromised(state, preparing)) {
            return state;
        }
        long lastApplied = state.log().decided().lastApplied();
        boolean caughtUp = preparing.promises().stream().allMatch(promise -> promise.lastApplied() <= lastApplied);
        if (caughtUp) {
            return lead(state, preparing, effects);
        }
        effects.explain(() -> FastReasons.needsDecisions(preparing, lastApplied));
        return state;
    }

    /** Phase 2a: a classic round for the slots with known votes, and "any" value for all slots after them. */
    private FastState lead(FastState state, Preparing preparing, Effects<FastMessage> effects) {
        Ballot ballot = preparing.ballot();
        long last = state.log().decided().lastDecided();
        for (Promised promise : preparing.promises()) {
            for (SlotVote vote : promise.votes()) {
                last = Math.max(last, vote.slot());
            }
        }
        long from = last + 1;
        effects.explain(() -> FastReasons.leads(preparing, from));
        state.group().broadcast(new Any(ballot, from), effects);
        FastState leading = state.with(
                        Leading.opened(ballot, from, state.group().members()))
                .with(state.acceptor().open(from));
        for (long slot = state.log().decided().firstUndecided(); slot < from; slot++) {
            if (!state.log().decided().isDecided(slot)) {
                long open = slot;
                int answers = preparing.promises().size();
                List<Vote> votes = votes(preparing, slot);
                Value value = state.quorums().pick(votes).orElse(NO_OP);
                effects.explain(() -> FastReasons.picks(open, value, answers, votes, state.quorums()));
                leading = collisionRecovery.propose(leading, slot, Round.classic(ballot), value, effects);
            }
        }
        effects.cancelTimer(FastTimer.COORDINATOR);
        setHeartbeat(effects);
        effects.note(new Note.RoleChanged(Role.LEADER, ballot.round()));
        return leading;
    }

    private static List<Vote> votes(Preparing preparing, long slot) {
        List<Vote> votes = new ArrayList<>();
        for (Promised promise : preparing.promises()) {
            for (SlotVote vote : promise.votes()) {
                if (vote.slot() == slot) {
                    votes.add(vote.vote());
                }
            }
        }
        return votes;
    }

    /** Sends heartbeats, which repeat that the fast round is open, and helps slots that make no progress. */
    FastState onHeartbeat(FastState state, Effects<FastMessage> effects) {
        if (!(state.coordinator() instanceof Leading leading)) {
            return state;
        }
        effects.explain(() -> FastReasons.heartbeat(leading));
        state.group().broadcast(new Any(leading.ballot(), leading.anyFrom()), effects);
        setHeartbeat(effects);
        FastState completed = collisionRecovery.completeSlots(state, leading, effects);
        Leading after = (Leading) completed.coordinator();
        return completed.with(after.afterHeartbeat(state.group().self(), collisionRecovery.lastKnown(completed)));
    }

    private void setHeartbeat(Effects<FastMessage> effects) {
        long nanos = options.heartbeat().toNanos();
        effects.setTimer(FastTimer.HEARTBEAT, nanos, nanos);
    }
}
