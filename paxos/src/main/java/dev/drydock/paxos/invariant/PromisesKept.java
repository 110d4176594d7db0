package dev.drydock.paxos.invariant;

import dev.drydock.paxos.invariant.News.Accepted;
import dev.drydock.paxos.invariant.News.Learned;
import dev.drydock.paxos.invariant.News.Promised;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Promises Are Kept: an acceptor can accept a proposal numbered n iff it has not responded to a prepare request having a
 * number greater than n (P1a, "Paxos Made Simple", section 2.2), and its promise never decreases while it is up.
 * Remembers the promises of every node for the slots that it has not learned.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class PromisesKept<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    /** The promises of one node since it started. */
    private static final class Promises<B> {
        private final SlotMemory<B> bySlot = new SlotMemory<>();
        private B forAllSlots;

        /** Records a promise, and returns the one that it replaces, or null. */
        B put(long slot, B ballot) {
            B earlier;
            if (slot == News.ALL_SLOTS) {
                earlier = forAllSlots;
                forAllSlots = ballot;
            } else {
                earlier = bySlot.find(slot);
                bySlot.put(slot, ballot);
            }
            return earlier;
        }
    }

    private final List<Promises<B>> byNode = new ArrayList<>();

    /** Creates the invariant for one run. */
    public PromisesKept(Changes<S, B, V> changes) {
        super("Promises Are Kept", changes, News.PROMISED | News.ACCEPTED | News.LEARNED | News.SNAPSHOT);
    }

    @Override
    Optional<String> checkStart(NodeId node, S state, News<B, V> news) {
        while (byNode.size() <= node.number()) {
            byNode.add(new Promises<>());
        }
        Promises<B> promises = new Promises<>();
        byNode.set(node.number(), promises);
        promises.bySlot.forgetUpTo(evidence().snapshotSlot(state));
        return checkPromised(node, promises, news);
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        Promises<B> promises = byNode.get(node.number());
        Optional<String> broken = checkAccepted(node, promises, news);
        Optional<String> lowered = checkPromised(node, promises, news);
        for (Learned<V> now : news.learned()) {
            promises.bySlot.remove(now.slot());
        }
        promises.bySlot.forgetUpTo(evidence().snapshotSlot(state));
        return broken.isPresent() ? broken : lowered;
    }

    private Optional<String> checkAccepted(NodeId node, Promises<B> promises, News<B, V> news) {
        for (Accepted<B, V> now : news.accepted()) {
            if (isAbove(promises.bySlot.find(now.slot()), now.ballot())
                    || isAbove(promises.forAllSlots, now.ballot())) {
                return Optional.of(node + " accepted ballot " + now.ballot() + " for slot " + now.slot()
                        + ", though it had promised a higher one");
            }
        }
        return Optional.empty();
    }

    private Optional<String> checkPromised(NodeId node, Promises<B> promises, News<B, V> news) {
        for (Promised<B> now : news.promised()) {
            B earlier = promises.put(now.slot(), now.ballot());
            if (isAbove(earlier, now.ballot())) {
                return Optional.of(
                        node + " promised ballot " + now.ballot() + " for slot " + now.slot() + " after " + earlier);
            }
        }
        return Optional.empty();
    }

    private boolean isAbove(B promise, B ballot) {
        return promise != null && promise.compareTo(ballot) > 0;
    }
}
