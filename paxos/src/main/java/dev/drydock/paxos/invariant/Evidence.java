package dev.drydock.paxos.invariant;

import dev.drydock.protocol.ClientRequest;
import java.util.Optional;

/**
 * Shows the invariants what they need from a protocol's states.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values, with {@code equals}
 */
public interface Evidence<S, B extends Comparable<B>, V> {

    /** Adds all that the state of a node holds, because the node has just started. */
    void started(S state, News<B, V> news);

    /** Adds what is new in the second of two states of a node. */
    void stepped(S before, S after, News<B, V> news);

    /** Returns the last slot in the node's snapshot. The node will never learn or accept anything up to there again. */
    long snapshotSlot(S state);

    /** Returns the client request in a value; empty for values created by the protocol, such as no-ops. */
    Optional<ClientRequest> request(V value);

    /** Whether acceptors may accept different values under this ballot (Lamport, "Fast Paxos", section 2.2). */
    default boolean isFast(B ballot) {
        return false;
    }
}
