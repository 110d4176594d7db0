package dev.drydock.paxos.fast;

import dev.drydock.paxos.fast.FastMessage.Propose;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;

/** The proposers, which send their proposals directly to the acceptors ("Fast Paxos", section 2.1). */
final class Proposing {
    private final FastOptions options;
    private final Voting voting;

    Proposing(FastOptions options, Voting voting) {
        this.options = options;
        this.voting = voting;
    }

    /** Proposes the waiting requests while a fast round is open. */
    FastState proposeWaiting(FastState state, Effects<FastMessage> effects) {
        FastState now = state;
        while (now.acceptor().isOpen() && now.proposed().size() < options.pipeline()) {
            ClientRequest request = now.log().pending().first().orElse(null);
            if (request == null) {
                return now;
            }
            long slot = nextSlot(now);
            Value value = new Value.Asked(request);
            effects.explain(() -> FastReasons.proposes(slot, value));
            now.group().broadcast(new Propose(slot, value), effects);
            now = now.with(now.log().with(now.log().pending().firstProposed()))
                    .withProposed(now.proposed().with(slot, request));
            now = voting.acceptOwn(now, slot, value, effects);
        }
        return now;
    }

    /** Returns the first slot after all slots for which this node knows of a proposal. */
    private static long nextSlot(FastState state) {
        long last =
                Math.max(state.log().decided().lastDecided(), state.acceptor().anyFrom() - 1);
        last = Math.max(last, state.acceptor().votes().lastKeyOr(0));
        return 1 + Math.max(last, state.proposed().lastKeyOr(0));
    }

    /** Repeats this node's proposals for undecided slots. */
    FastState proposeAgain(FastState state, Effects<FastMessage> effects) {
        FastState now = state;
        for (long slot : state.proposed().keys()) {
            Value value = new Value.Asked(state.proposed().get(slot).orElseThrow());
            state.group().broadcast(new Propose(slot, value), effects);
            now = voting.acceptOwn(now, slot, value, effects);
        }
        return now;
    }
}
