package dev.drydock.paxos.invariant;

import dev.drydock.protocol.ClientRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * What one step added to a node's state; or all that the state holds, if the node has just started. One instance is
 * filled again for each step, so invariants must not keep its lists.
 *
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class News<B, V> {
    /** The bit of a step in which the node promised something. */
    public static final int PROMISED = 1;

    /** The bit of a step in which the node accepted something. */
    public static final int ACCEPTED = 1 << 1;

    /** The bit of a step in which the node learned something. */
    public static final int LEARNED = 1 << 2;

    /** The bit of a step in which the node took a client's request. */
    public static final int ASKED = 1 << 3;

    /** The bit of a step that moved the end of the node's snapshot. */
    public static final int SNAPSHOT = 1 << 4;

    /** The slot of a promise that covers all slots. */
    public static final long ALL_SLOTS = 0;

    /**
     * An acceptor will accept nothing below this ballot.
     *
     * @param slot from 1, or {@link #ALL_SLOTS}
     */
    public record Promised<B>(long slot, B ballot) {}

    /** An acceptor has accepted a value under a ballot, and has persisted it or is doing so. */
    public record Accepted<B, V>(long slot, B ballot, V value) {}

    /** A node believes that a value is chosen. */
    public record Learned<V>(long slot, V value) {}

    private final List<Promised<B>> promised = new ArrayList<>();
    private final List<Accepted<B, V>> accepted = new ArrayList<>();
    private final List<Learned<V>> learned = new ArrayList<>();
    private final List<ClientRequest> asked = new ArrayList<>();
    private int parts;

    News() {}

    /** Adds a promise of the node's acceptor. */
    public void promise(long slot, B ballot) {
        promised.add(new Promised<>(slot, ballot));
        parts |= PROMISED;
    }

    /** Adds what the node's acceptor has accepted, for a slot that the node has not learned. */
    public void accept(long slot, B ballot, V value) {
        accepted.add(new Accepted<>(slot, ballot, value));
        parts |= ACCEPTED;
    }

    /** Adds what the node has learned, except by a snapshot. */
    public void learn(long slot, V value) {
        learned.add(new Learned<>(slot, value));
        parts |= LEARNED;
    }

    /** Adds a client request that the node has accepted for processing. */
    public void ask(ClientRequest request) {
        asked.add(request);
        parts |= ASKED;
    }

    List<Promised<B>> promised() {
        return promised;
    }

    /** Returns what the node's acceptor has accepted. */
    public List<Accepted<B, V>> accepted() {
        return accepted;
    }

    /** Returns what the node has learned. */
    public List<Learned<V>> learned() {
        return learned;
    }

    List<ClientRequest> asked() {
        return asked;
    }

    /** Returns the bits of the lists that are not empty. */
    int parts() {
        return parts;
    }

    void clear() {
        if (parts != 0) {
            promised.clear();
            accepted.clear();
            learned.clear();
            asked.clear();
            parts = 0;
        }
    }
}
