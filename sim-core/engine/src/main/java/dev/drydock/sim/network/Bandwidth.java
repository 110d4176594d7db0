package dev.drydock.sim.network;

import dev.drydock.sim.Simulation;
import java.util.Arrays;

/** The cards and the limited links of a network: what waits at each, and how much it has sent. Times are nanoseconds. */
public final class Bandwidth {
    private final Simulation simulation;
    private final Link[] links;
    private final int count;
    private final int nodes;
    private final boolean limited;

    /** By node; empty without a bandwidth. */
    private final Card[] cards;

    Bandwidth(Simulation simulation, Network network, NetworkSpec spec, Endpoints endpoints, Link[] links) {
        this.simulation = simulation;
        this.links = links;
        this.count = endpoints.count();
        this.nodes = endpoints.nodes().size();
        this.cards = new Card[spec.bitsPerSecond().isPresent() ? nodes : 0];
        for (int node = 0; node < cards.length; node++) {
            cards[node] = new Card(simulation, network, spec.bitsPerSecond().getAsLong(), count);
        }
        this.limited =
                cards.length > 0 || Arrays.stream(links).anyMatch(link -> link != null && link.bitsPerSecond > 0);
    }

    /** Returns that of a network. */
    public static Bandwidth of(Network network) {
        return network.bandwidth;
    }

    /** Queues a message at its sender's card; returns false if there is none. */
    boolean queue(Link link, int size, Object message, long delayNanos) {
        if (link.from >= cards.length) {
            return false;
        }
        cards[link.from].send(link, size, message, delayNanos);
        return true;
    }

    /** Loses all that has not left the card of a node. */
    void clear(int node) {
        if (node < cards.length) {
            cards[node].clear();
        }
    }

    /** Returns the longest time that a message would have taken with a whole card. */
    long longestAtCard() {
        long longest = 0;
        for (Card card : cards) {
            longest = Math.max(longest, card.longestNanos);
        }
        return longest;
    }

    /** Returns the time until all that a node has sent has left its network card and its fullest link. */
    public long backlog(int node) {
        long freeAt = 0;
        for (int other = 0; other < nodes; other++) {
            freeAt = other == node ? freeAt : Math.max(freeAt, links[node * count + other].freeAt());
        }
        return Math.max(cardBacklog(node), freeAt - simulation.now());
    }

    /** Returns the time until all that a node has sent has left its network card. */
    public long cardBacklog(int node) {
        return node < cards.length ? cards[node].backlog(null) : 0;
    }

    /** Returns the time until all that a node has sent to one endpoint has left its card and their link. */
    public long cardWait(int node, int endpoint) {
        Link link = links[node * count + endpoint];
        return link == null
                ? 0
                : Math.max(node < cards.length ? cards[node].backlog(link) : 0, link.freeAt() - simulation.now());
    }

    /** True if any card or link has a bandwidth. */
    public boolean isLimited() {
        return limited;
    }

    /** True if the link from one endpoint to another has a bandwidth of its own. */
    public boolean isLimited(int from, int to) {
        return limited && links[from * count + to] != null && links[from * count + to].bitsPerSecond > 0;
    }

    /** Returns the time that the messages of a limited link need by their size. */
    public double linkNeededNanos(int from, int to) {
        return links[from * count + to].neededNanos;
    }

    /** Returns when the last message of a limited link is through. */
    public long linkDoneAt(int from, int to) {
        return links[from * count + to].lastLeft;
    }

    /** Returns for how long a link has been sending so far; 0 if it has no bandwidth of its own. */
    public long linkBusyNanos(int from, int to) {
        Link link = links[from * count + to];
        return link == null ? 0 : link.busyNanos(simulation.now());
    }

    /** Returns for how long the card of a node has been sending so far; 0 without a bandwidth. */
    public long cardBusyNanos(int node) {
        return node < cards.length ? cards[node].busyNanos() : 0;
    }

    /** Returns the size of all messages whose last bit has left the card of a node; 0 without a bandwidth. */
    public long sentBytes(int node) {
        return node < cards.length ? cards[node].sentBytes : 0;
    }
}
