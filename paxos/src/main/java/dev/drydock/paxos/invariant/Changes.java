package dev.drydock.paxos.invariant;

import dev.drydock.protocol.WatchedParts;
import java.util.Optional;

/**
 * Finds the {@link News} of a step once, for all invariants of a run. It holds only the latest step, and is no part of
 * what they remember.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class Changes<S, B extends Comparable<B>, V> implements WatchedParts.Parts<S> {
    private final Evidence<S, B, V> evidence;
    private final News<B, V> news = new News<>();
    private S lastBefore;
    private S lastAfter;

    /** Creates the instance for one run. */
    public Changes(Evidence<S, B, V> evidence) {
        this.evidence = evidence;
    }

    /** Returns the watch of an invariant that reads the news with these bits. */
    public Optional<WatchedParts<S>> watch(int bits) {
        return Optional.of(new WatchedParts<>(this, bits));
    }

    @Override
    public int changed(S before, S after) {
        int snapshot = evidence.snapshotSlot(before) == evidence.snapshotSlot(after) ? 0 : News.SNAPSHOT;
        return between(before, after).parts() | snapshot;
    }

    /** Returns what a step added. */
    @SuppressWarnings("ReferenceEquality") // only saves comparing them again
    public News<B, V> between(S before, S after) {
        if (before != lastBefore || after != lastAfter) {
            news.clear();
            evidence.stepped(before, after, news);
            lastBefore = before;
            lastAfter = after;
        }
        return news;
    }

    /** Returns all that the state of a node holds. */
    News<B, V> all(S state) {
        lastBefore = null;
        lastAfter = null;
        news.clear();
        evidence.started(state, news);
        return news;
    }

    Evidence<S, B, V> evidence() {
        return evidence;
    }
}
