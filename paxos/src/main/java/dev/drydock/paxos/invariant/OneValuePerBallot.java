package dev.drydock.paxos.invariant;

import dev.drydock.paxos.invariant.News.Accepted;
import dev.drydock.protocol.NodeId;
import java.util.Optional;

/**
 * One Value per Ballot: different proposals have different numbers ("Paxos Made Simple", section 2.2), so that no two
 * acceptors ever accept different values under one ballot, unless the ballot is fast. Remembers the ballots of the
 * slots that some node may still accept.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class OneValuePerBallot<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    /** A proposal for a slot, and those seen before it; null if there are none. */
    private record Seen<B, V>(B ballot, V value, Seen<B, V> earlier) {}

    private final GroupMemory<Seen<B, V>> accepted = new GroupMemory<>();

    /** Creates the invariant for one run. */
    public OneValuePerBallot(Changes<S, B, V> changes) {
        super("One Value per Ballot", changes, News.ACCEPTED | News.SNAPSHOT);
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        Optional<String> broken = compare(node, news);
        accepted.snapshot(node, evidence().snapshotSlot(state));
        if (!news.accepted().isEmpty()) {
            accepted.seen(node);
        }
        return broken;
    }

    private Optional<String> compare(NodeId node, News<B, V> news) {
        for (Accepted<B, V> now : news.accepted()) {
            if (evidence().isFast(now.ballot())) {
                continue;
            }
            V other = valueUnder(now.slot(), now.ballot());
            if (other == null) {
                accepted.put(now.slot(), new Seen<>(now.ballot(), now.value(), accepted.find(now.slot())));
            } else if (!other.equals(now.value())) {
                return Optional.of(node + " accepted " + now.value() + " for slot " + now.slot() + " under ballot "
                        + now.ballot() + ", but " + other + " had been accepted under the same ballot");
            }
        }
        return Optional.empty();
    }

    /** Returns the value that was first accepted for a slot under a ballot, or null. */
    private V valueUnder(long slot, B ballot) {
        for (Seen<B, V> seen = accepted.find(slot); seen != null; seen = seen.earlier()) {
            if (seen.ballot().compareTo(ballot) == 0) {
                return seen.value();
            }
        }
        return null;
    }
}
