package dev.drydock.paxos.fast;

import dev.drydock.paxos.fast.Coordinator.Leading;
import dev.drydock.paxos.fast.FastRecord.AcceptedVote;
import dev.drydock.paxos.fast.FastRecord.PromisedBallot;
import dev.drydock.paxos.log.DecidedLog;
import dev.drydock.paxos.log.Decision;
import dev.drydock.paxos.log.LogKeeper;
import dev.drydock.paxos.log.ReplicatedLog;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import java.util.ArrayList;
import java.util.List;

/** Work after decisions, gaps in the log, and the records written at the end of a step. */
final class Upkeep {
    private final FastOptions options;
    private final LogKeeper<FastMessage> keeper;
    private final Coordinating coordinating;
    private final Proposing proposing;

    Upkeep(FastOptions options, LogKeeper<FastMessage> keeper, Coordinating coordinating, Proposing proposing) {
        this.options = options;
        this.keeper = keeper;
        this.coordinating = coordinating;
        this.proposing = proposing;
    }

    /** Finishes a step. Called at the end of each. */
    @SuppressWarnings("ReferenceEquality") // what is the same object has not changed
    FastState finish(FastState before, FastState after, Effects<FastMessage> effects) {
        if (after == before) {
            return after;
        }
        FastState state = after.log().decided() == before.log().decided() ? after : forgetDecided(after, effects);
        state = coordinating.leadIfPrepared(state, effects);
        state = proposing.proposeWaiting(state, effects);
        state = watch(state, effects);
        if (state.log() != before.log()) {
            Acceptor acceptor = state.acceptor();
            keeper.write(before.log(), state.log(), () -> records(acceptor), effects);
        }
        return state;
    }

    /** Drops everything about decided slots. Requests that lost their slot are queued for another one. */
    private static FastState forgetDecided(FastState state, Effects<FastMessage> effects) {
        DecidedLog decided = state.log().decided();
        Acceptor acceptor = state.acceptor();
        FastState rest = state.with(acceptor.with(decided.undecided(acceptor.votes())))
                .withTallies(decided.undecided(state.tallies()));
        LongMap<ClientRequest> proposed = state.proposed();
        long last = decided.lastDecided();
        for (long slot = proposed.keyAbove(0); slot > 0 && slot <= last; slot = proposed.keyAbove(slot)) {
            if (decided.isDecided(slot)) {
                rest = forgetProposed(rest, slot, proposed.find(slot), effects);
            }
        }
        return rest.coordinator() instanceof Leading leading
                ? rest.with(leading.with(decided.undecided(leading.proposals())))
                : rest;
    }

    private static FastState forgetProposed(
            FastState state, long slot, ClientRequest request, Effects<FastMessage> effects) {
        ReplicatedLog log = state.log();
        boolean won = log.decided()
                .value(slot)
                .filter(new Value.Asked(request)::equals)
                .isPresent();
        if (!won) {
            effects.explain(() -> FastReasons.lost(slot, request, log.decided().value(slot)));
        }
        return state.withProposed(state.proposed().without(slot))
                .with(won ? log : log.with(log.pending().lost(request)));
    }

    private FastState watch(FastState state, Effects<FastMessage> effects) {
        boolean busy = state.log().decided().hasGap() || !state.proposed().isEmpty();
        if (!busy || state.watch().retransmit()) {
            return state;
        }
        long nanos = options.retransmit().toNanos();
        effects.setTimer(FastTimer.RETRANSMIT, nanos, nanos);
        return state.with(state.watch().withRetransmit(true));
    }

    /** Repeats undecided proposals, and asks other nodes about a gap that remains. */
    FastState onRetransmit(FastState state, Effects<FastMessage> effects) {
        effects.explain(() -> FastReasons.repeats(state));
        FastState now = proposing.proposeAgain(
                state.with(state.watch().withRetransmit(false)).with(state.log().afterTimeout()), effects);
        if (!now.log().decided().hasGap()) {
            return now;
        }
        now = now.with(now.watch().stuck(now.log().decided().firstUndecided()));
        int stuckFor = now.watch().stuckFor();
        List<NodeId> peers = now.group().peers();
        if (stuckFor > 0 && !peers.isEmpty()) {
            keeper.askMissing(now.log(), peers.get(stuckFor % peers.size()), effects);
        }
        if (stuckFor > 1) {
            reportGap(now, effects);
        }
        return now;
    }

    /** Sends the coordinator the last decision. It completes only the slots before those that it has heard of. */
    private void reportGap(FastState state, Effects<FastMessage> effects) {
        DecidedLog decided = state.log().decided();
        Decision last = new Decision(
                decided.lastDecided(), decided.value(decided.lastDecided()).orElseThrow());
        for (NodeId peer : state.group().peers()) {
            if (peer.number() == state.acceptor().promisedBallot().proposer()) {
                effects.send(peer, keeper.message(last));
            }
        }
    }

    /** Returns everything that the acceptor must remember, as records. */
    private static List<JournalRecord> records(Acceptor acceptor) {
        List<JournalRecord> records = new ArrayList<>();
        acceptor.votes().forEach((slot, vote) -> records.add(new AcceptedVote(slot, vote)));
        records.add(new PromisedBallot(acceptor.promisedBallot()));
        return records;
    }
}
