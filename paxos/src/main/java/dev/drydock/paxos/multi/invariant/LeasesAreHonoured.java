package dev.drydock.paxos.multi.invariant;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.multi.MultiPaxosMessage.Accepted;
import dev.drydock.paxos.multi.MultiPaxosMessage.Prepare;
import dev.drydock.paxos.multi.MultiPaxosMessage.TakeOver;
import dev.drydock.paxos.multi.MultiPaxosState;
import dev.drydock.paxos.multi.MultiPaxosTimer;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.EffectInvariant;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Leases Are Honoured: an acceptor that has answered a leader promises no other node's ballot, in either phase, until the
 * timer of a whole lease has run, even across a restart ("Paxos Made Live", section 5.2). Only that leader can release it
 * sooner. And every lease has such a timer, so that it ends. No clock is involved, so this holds even if a timer fires early.
 */
public final class LeasesAreHonoured implements EffectInvariant<MultiPaxosState> {
    private final long leaseNanos;

    /** For each acceptor that a lease may count on, the ballot of that lease. */
    private final Map<NodeId, Ballot> bound = new TreeMap<>();

    /** The nodes whose lease timer runs. */
    private final Set<NodeId> timed = new TreeSet<>();

    /** Creates the invariant for one run, with the length of a lease. */
    public LeasesAreHonoured(long leaseNanos) {
        this.leaseNanos = leaseNanos;
    }

    @Override
    public String name() {
        return "Leases Are Honoured";
    }

    @Override
    public Optional<String> acted(
            NodeId node, Optional<Input<?>> input, MultiPaxosState state, List<Effect<?>> effects) {
        boolean fired =
                input.orElse(null) instanceof Input.Timeout<?> timeout && timeout.timer() == MultiPaxosTimer.LEASE;
        Ballot holder = bound.remove(node);
        if (holder != null && (fired || isReleased(holder, input, state))) {
            holder = null;
        }
        if (holder != null && state.promisedBallot().proposer() != holder.proposer()) {
            return Optional.of(node + " promised ballot " + state.promisedBallot() + countsOn(holder));
        }
        boolean needsTimer = input.isEmpty();
        boolean setsTimer = false;
        for (Effect<?> effect : effects) {
            if (effect instanceof Effect.Send<?> send && send.message() instanceof Accepted reply) {
                holder = reply.ballot();
                needsTimer = true;
            } else if (effect instanceof Effect.SetTimer<?> set && set.timer() == MultiPaxosTimer.LEASE) {
                setsTimer = set.minNanos() >= leaseNanos;
            }
        }
        if (setsTimer) {
            timed.add(node);
        } else if (fired || input.isEmpty()) {
            timed.remove(node);
        }
        if (holder != null) {
            bound.put(node, holder);
            if (state.lease().isEmpty() || (needsTimer && !setsTimer)) {
                return Optional.of(node + " does not wait for a whole lease" + countsOn(holder));
            }
        }
        return state.lease()
                .filter(any -> !timed.contains(node))
                .map(ballot -> node + " granted ballot " + ballot + " a lease that no timer will end");
    }

    private static boolean isReleased(Ballot holder, Optional<Input<?>> input, MultiPaxosState state) {
        // If the promise is lost in a crash, so is the reply that waited for it.
        return input.isEmpty()
                ? !state.promisedBallot().equals(holder)
                : input.get() instanceof Input.Receive<?> receive && endsLeadership(receive.message(), holder);
    }

    private static boolean endsLeadership(Message message, Ballot holder) {
        Ballot givenUp = switch (message) {
            case Prepare request -> request.takesOver();
            case TakeOver order -> order.ballot();
            default -> Ballot.NONE;
        };
        return givenUp.proposer() == holder.proposer() && !holder.isAfter(givenUp);
    }

    private static String countsOn(Ballot holder) {
        return ", although the leader of ballot " + holder + " may count on it for a lease";
    }
}
