package dev.drydock.paxos.invariant;

import dev.drydock.paxos.invariant.News.Learned;
import dev.drydock.protocol.NodeId;
import java.util.Optional;

/**
 * Agreement: only a single value is chosen ("Paxos Made Simple", section 2.1), so that no two nodes ever learn
 * different values for one slot. Remembers the values of the slots that some node may still learn.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class Agreement<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    private final GroupMemory<V> learned = new GroupMemory<>();

    /** Creates the invariant for one run. */
    public Agreement(Changes<S, B, V> changes) {
        super("Agreement", changes, News.LEARNED | News.SNAPSHOT);
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        Optional<String> broken = compare(node, news);
        learned.snapshot(node, evidence().snapshotSlot(state));
        if (!news.learned().isEmpty()) {
            learned.seen(node);
        }
        return broken;
    }

    private Optional<String> compare(NodeId node, News<B, V> news) {
        for (Learned<V> now : news.learned()) {
            V other = learned.find(now.slot());
            if (other == null) {
                learned.put(now.slot(), now.value());
            } else if (!other.equals(now.value())) {
                return Optional.of(node + " learned " + now.value() + " for slot " + now.slot()
                        + ", but another node had learned " + other);
            }
        }
        return Optional.empty();
    }
}
