package dev.drydock.paxos.log;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.collection.LongMap;
import java.util.Optional;

/**
 * The client requests that wait for an answer at this node, one read and one write for each session. Requests that are not proposed for
 * any slot are in a queue, in order of arrival.
 *
 * @param sessions all waiting requests, by session and kind
 * @param queue the requests that are not proposed, by arrival
 * @param arrivals number of requests that have arrived
 */
public record Pending(LongMap<Waiting> sessions, LongMap<ClientRequest> queue, long arrivals) {
    /** No waiting requests. */
    public static final Pending NONE = new Pending(LongMap.empty(), LongMap.empty(), 0);

    /**
     * A waiting request.
     *
     * @param arrival its number among all requests that have arrived
     */
    public record Waiting(long arrival, ClientRequest request) {}

    /** Number of waiting requests. */
    public int size() {
        return sessions.size();
    }

    /** Whether this request, or an earlier arrival of it, is waiting. */
    public boolean isWaiting(ClientRequest request) {
        return waiting(request).isPresent();
    }

    /** Adds a request at the end of the queue. It replaces an older one of its session and kind, but not a newer one. */
    public Pending with(ClientRequest request) {
        Waiting other = sessions.find(key(request));
        if (other != null
                && Math.abs(other.request().id().sequence())
                        >= Math.abs(request.id().sequence())) {
            return this;
        }
        long arrival = arrivals + 1;
        LongMap<ClientRequest> rest = other == null ? queue : queue.without(other.arrival());
        return new Pending(
                sessions.with(key(request), new Waiting(arrival, request)), rest.with(arrival, request), arrival);
    }

    /** Removes a request that has been answered. */
    public Pending without(ClientRequest request) {
        return waiting(request)
                .map(old -> new Pending(sessions.without(key(request)), queue.without(old.arrival()), arrivals))
                .orElse(this);
    }

    /** The first request in the queue. */
    public Optional<ClientRequest> first() {
        return queue.isEmpty() ? Optional.empty() : queue.get(queue.firstKey());
    }

    /** Takes the first request out of the queue, because it is being proposed. It still waits for its answer. */
    public Pending firstProposed() {
        return new Pending(sessions, queue.without(queue.firstKey()), arrivals);
    }

    /**
     * Puts a request back in its old place in the queue, because another value won its slot; not if it has been
     * answered.
     */
    public Pending lost(ClientRequest request) {
        return waiting(request)
                .map(old -> new Pending(sessions, queue.with(old.arrival(), old.request()), arrivals))
                .orElse(this);
    }

    /** Reads and writes are numbered apart, so their numbers do not tell which came later. */
    private static long key(ClientRequest request) {
        return 2 * request.id().session() + (request.id().sequence() < 0 ? 1 : 0);
    }

    private Optional<Waiting> waiting(ClientRequest request) {
        Waiting waiting = sessions.find(key(request));
        return waiting != null && waiting.request().id().equals(request.id()) ? Optional.of(waiting) : Optional.empty();
    }
}
