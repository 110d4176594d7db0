package dev.drydock.protocol.collection;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads that a leader has not answered yet. One round of heartbeats confirms all reads that arrived before it was sent;
 * later ones wait for the next round (Ongaro's dissertation, section 6.4).
 *
 * @param underWay the reads that the current round will confirm; empty if no round is under way
 * @param waiting the reads for the next round
 * @param <R> the type of a read
 */
public record PendingReads<R>(SharedList<R> underWay, SharedList<R> waiting) {
    private static final PendingReads<?> NONE = new PendingReads<>(SharedList.empty(), SharedList.empty());

    /** Returns an empty list of reads. */
    @SuppressWarnings("unchecked") // it has no reads of any kind
    public static <R> PendingReads<R> none() {
        return (PendingReads<R>) NONE;
    }

    /** Returns the number of reads. */
    public int size() {
        return underWay.size() + waiting.size();
    }

    /** Returns true if a round of heartbeats is under way. */
    public boolean roundUnderWay() {
        return !underWay.isEmpty();
    }

    /** Adds a read, which waits for the next round. */
    public PendingReads<R> with(R read) {
        return new PendingReads<>(underWay, waiting.append(read));
    }

    /** Adds reads, which wait for the next round. */
    public PendingReads<R> with(SharedList<R> reads) {
        return new PendingReads<>(underWay, joined(waiting, reads));
    }

    /** Starts a round for all waiting reads. */
    public PendingReads<R> startRound() {
        return new PendingReads<>(waiting, SharedList.empty());
    }

    /** Abandons the current round: all reads wait for the next one. */
    public PendingReads<R> restart() {
        if (underWay.isEmpty()) {
            return this;
        }
        return new PendingReads<>(SharedList.empty(), joined(underWay, waiting));
    }

    private static <R> SharedList<R> joined(SharedList<R> first, SharedList<R> then) {
        SharedList<R> all = first;
        for (int place = 0; place < then.size(); place++) {
            all = all.append(then.get(place));
        }
        return all;
    }

    /** Removes the reads that the current round has confirmed. */
    public PendingReads<R> endRound() {
        return new PendingReads<>(SharedList.empty(), waiting);
    }

    /** Removes the waiting reads. */
    public PendingReads<R> servedWaiting() {
        return new PendingReads<>(underWay, SharedList.empty());
    }

    /** Returns all reads in order of arrival. */
    public List<R> all() {
        List<R> all = new ArrayList<>(underWay.toList());
        all.addAll(waiting.toList());
        return all;
    }
}
