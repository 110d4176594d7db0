package dev.drydock.paxos.multi;

import dev.drydock.paxos.multi.role.Leader;
import dev.drydock.paxos.multi.role.Progress;
import dev.drydock.protocol.Hold;
import dev.drydock.protocol.Hold.Kind;
import java.util.Optional;

/** Finds the option because of which a leader has not yet sent some writes to a phase-2 quorum. */
final class Holds {

    private static final String INFLIGHT = "maxInflightAccepts";
    private static final Optional<Hold> DELAY = Optional.of(new Hold(Kind.BATCH_DELAY, "batchDelay"));
    private static final Optional<Hold> WINDOW = Optional.of(new Hold(Kind.FULL_WINDOW, "window"));
    private static final Optional<Hold> NEXT_BATCH = Optional.of(new Hold(Kind.NEXT_BATCH, INFLIGHT));
    private static final Optional<Hold> VALUES =
            Optional.of(new Hold(Kind.FULL_WINDOW, INFLIGHT, "maxValuesPerMessage"));
    private static final Optional<Hold> BYTES = Optional.of(new Hold(Kind.FULL_WINDOW, INFLIGHT, "maxBytesPerMessage"));

    private Holds() {}

    static Optional<Hold> of(MultiPaxosOptions options, MultiPaxosState state) {
        if (!(state.role() instanceof Leader leader)) {
            return Optional.empty();
        }
        long unsent = unsent(options, state, leader);
        if (unsent >= options.maxValuesPerMessage()) {
            return VALUES;
        }
        // The last value stands for all, since this runs after every step.
        if (unsent > 0
                && unsent * state.log().value(leader.lastSlot()).orElseThrow().bytes()
                        >= options.maxBytesPerMessage()) {
            return BYTES;
        }
        if (leader.backlog().size() > leader.batch().values()
                && leader.lastSlot() - state.decided() >= options.window()) {
            return WINDOW;
        }
        if (unsent > 0) {
            return NEXT_BATCH;
        }
        return leader.batch().values() > 0 ? DELAY : Optional.empty();
    }

    /** Returns the fewest open slots that wait for an acceptor's replies; 0 if a quorum has been sent all. */
    private static long unsent(MultiPaxosOptions options, MultiPaxosState state, Leader leader) {
        long sent = -1;
        for (int place = 0; place < leader.progress().size(); place++) {
            Progress progress = leader.progress().valueAt(place);
            if (progress.nextSlot() <= leader.dueTo(leader.peers().get(place))) {
                sent = Math.max(sent, progress.nextSlot() - 1);
            }
        }
        boolean onTheWay = sent < 0
                || options.quorums()
                        .isPhase2Quorum(
                                state.configurations().current(),
                                node -> node.equals(state.self())
                                        || leader.progressOf(node).nextSlot() > leader.lastSlot());
        return onTheWay ? 0 : leader.lastSlot() - Math.max(sent, state.decided());
    }
}
