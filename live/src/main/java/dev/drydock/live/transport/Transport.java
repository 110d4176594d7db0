package dev.drydock.live.transport;

import java.util.Set;

/**
 * The network as seen by one node of a group. Messages may be lost, and are lost when a connection breaks. Sending
 * never blocks.
 *
 * @param <M> the messages
 */
public interface Transport<M> extends AutoCloseable {

    /** Sends a message to another node. */
    void send(int to, M message);

    /**
     * Replaces the set of cut links. A sender drops its own messages, so {@code from} matters only for those of a node that
     * has {@linkplain #aboutToStop stopped}.
     */
    void cut(Set<Integer> to, Set<Integer> from);

    /** Replaces the impairment of every link. */
    void impair(Impairment impairment);

    /**
     * Sets whether this node is about to be killed or frozen. The messages that it has sent must still arrive then, so a
     * transport that delays them passes them on to their receivers.
     */
    default void aboutToStop(boolean stops) {}

    @Override
    void close();

    /** Receives messages, on threads of the transport. */
    @FunctionalInterface
    interface Receiver<M> {
        /** A message has arrived. */
        void received(int from, M message);
    }

    /**
     * Impairment of links in addition to their plan.
     *
     * @param slower factor for every delay, at least 1
     */
    record Impairment(double loss, double duplicate, double reorder, double slower) {
        /** No impairment. */
        public static final Impairment NONE = new Impairment(0, 0, 0, 1);
    }
}
