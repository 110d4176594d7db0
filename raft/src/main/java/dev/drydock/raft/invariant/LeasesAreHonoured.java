package dev.drydock.raft.invariant;

import dev.drydock.protocol.Effect;
import dev.drydock.protocol.EffectInvariant;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftMessage.FollowerReply;
import dev.drydock.raft.RaftMessage.PreVote;
import dev.drydock.raft.RaftMessage.PreVoteReply;
import dev.drydock.raft.RaftMessage.RequestVote;
import dev.drydock.raft.RaftMessage.RequestVoteReply;
import dev.drydock.raft.RaftMessage.TimeoutNow;
import dev.drydock.raft.RaftState;
import dev.drydock.raft.RaftTimer;
import dev.drydock.raft.role.Follower;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Leases Are Honoured: a node that has answered a leader helps no node to win a later term until a whole election timeout
 * has run, even across a restart (dissertation §6.4.1). Only that leader can release it sooner, by a transfer. No clock is
 * involved, so this holds even if a timer fires early.
 */
public final class LeasesAreHonoured implements EffectInvariant<RaftState> {
    private final long timeoutNanos;

    /** For each node that a lease may count on, the term of that lease. */
    private final Map<NodeId, Long> bound = new TreeMap<>();

    /** Creates the invariant for one run, with the shortest election timeout. */
    public LeasesAreHonoured(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    @Override
    public String name() {
        return "Leases Are Honoured";
    }

    @Override
    public Optional<String> acted(NodeId node, Optional<Input<?>> input, RaftState state, List<Effect<?>> effects) {
        Long earlier = bound.get(node);
        if (earlier != null && isReleased(earlier, input, state)) {
            bound.remove(node);
        }
        boolean needsTimer = input.isEmpty();
        for (Effect<?> effect : effects) {
            if (effect instanceof Effect.Send<?> send
                    && send.message() instanceof FollowerReply reply
                    && reply.sequence() > 0) {
                bound.put(node, reply.term());
                needsTimer = true;
            }
        }
        Long term = bound.get(node);
        return term == null
                ? Optional.empty()
                : breach(term, needsTimer, state, effects)
                        .map(how -> node + " " + how + ", although the leader of term " + term
                                + " may count on it for a lease");
    }

    private static boolean isReleased(long term, Optional<Input<?>> input, RaftState state) {
        // If the term is lost in a crash, so is the reply that waited for it.
        return switch (input.orElse(null)) {
            case null -> state.currentTerm() < term;
            case Input.Timeout<?> timeout -> timeout.timer() == RaftTimer.ELECTION;
            case Input.Receive<?> receive -> isTransfer(receive.message(), term);
            default -> false;
        };
    }

    private static boolean isTransfer(Message message, long term) {
        return (message instanceof RequestVote request && request.leadershipTransfer() && request.term() > term)
                || (message instanceof TimeoutNow order && order.term() == term);
    }

    private Optional<String> breach(long term, boolean needsTimer, RaftState state, List<Effect<?>> effects) {
        boolean waits = !needsTimer;
        for (Effect<?> effect : effects) {
            if (effect instanceof Effect.Send<?> send && helpsCandidate(send.message(), term)) {
                return Optional.of("took part in an election");
            } else if (effect instanceof Effect.SetTimer<?> set && set.timer() == RaftTimer.ELECTION) {
                waits = set.minNanos() >= timeoutNanos;
            }
        }
        if (!(state.role() instanceof Follower follower && follower.hearsLeader())) {
            return Optional.of("stopped ignoring candidates before its election timer fired");
        }
        return waits ? Optional.empty() : Optional.of("does not wait for a whole election timeout");
    }

    private static boolean helpsCandidate(Message message, long term) {
        return switch (message) {
            case RequestVoteReply reply -> reply.voteGranted() && reply.term() > term;
            case PreVoteReply reply -> reply.voteGranted();
            default -> message instanceof RequestVote || message instanceof PreVote;
        };
    }
}
