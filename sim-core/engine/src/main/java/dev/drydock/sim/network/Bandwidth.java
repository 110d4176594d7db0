package dev.drydock.sim.network;

import dev.drydock.sim.Simulation;
import java.util.Arrays;
import java.util.Map;

/** The cards and the limited links of a network: what waits at each, and how much it has sent. Times are nanoseconds. */
public final class Bandwidth {
    /** A site of clients, by its place and the number of earlier sites there, which is the same in every group. */
    private record Site(Place place, int rank) {}

    private final Simulation simulation;
    private final Network network;
    private final Endpoints endpoints;
    private final Link[] links;
    private final int count;
    private final int nodes;
    private final boolean limited;

    /** By node; empty without a bandwidth. */
    private final Card[] cards;

    private final long[] sentBytes;

    /** By node; null until one shares a port. */
    private Port[] ports;

    Bandwidth(Simulation simulation, Network network, NetworkSpec spec, Endpoints endpoints, Link[] links) {
        this.simulation = simulation;
        this.network = network;
        this.endpoints = endpoints;
        this.links = links;
        this.count = endpoints.count();
        this.nodes = endpoints.nodes().size();
        this.cards = new Card[spec.bitsPerSecond().isPresent() ? nodes : 0];
        this.sentBytes = new long[cards.length];
        for (int node = 0; node < cards.length; node++) {
            cards[node] = new Card(simulation, spec.bitsPerSecond().getAsLong(), count);
        }
        this.limited =
                cards.length > 0 || Arrays.stream(links).anyMatch(link -> link != null && link.bitsPerSecond > 0);
    }

    /** Returns that of a network. */
    public static Bandwidth of(Network network) {
        return network.bandwidth;
    }

    /** Lets a node that has sent nothing yet use the port of its machine. */
    public void share(int node, Port port) {
        if (!limited) {
            return;
        }
        ports = ports == null ? new Port[nodes] : ports;
        ports[node] = port;
        if (node < cards.length) {
            cards[node] = port.card;
        }
        for (int other = 0; other < count; other++) {
            if (other >= nodes) {
                join(port.outward, site(other), links[node * count + other]);
                join(port.inward, site(other), links[other * count + node]);
            } else if (other != node && ports[other] != null) {
                join(port.outward, ports[other], links[node * count + other]);
                join(ports[other].outward, port, links[other * count + node]);
            }
        }
    }

    private Site site(int endpoint) {
        Place place = endpoints.place(endpoint);
        int rank = 0;
        for (int earlier = nodes; earlier < endpoint; earlier++) {
            rank += endpoints.place(earlier).equals(place) ? 1 : 0;
        }
        return new Site(place, rank);
    }

    private static void join(Map<Object, Link> trunks, Object otherEnd, Link link) {
        link.trunk = trunks.computeIfAbsent(otherEnd, any -> link);
    }

    /** Returns about the most queues among which the card of a node is divided. */
    public int queues(int node) {
        return Math.max(nodes + network.sites(), ports == null || ports[node] == null ? 0 : ports[node].outward.size());
    }

    /** Queues a message at its sender's card; returns false if there is none. */
    boolean queue(Link link, int size, Object message) {
        if (!limited || link.from >= cards.length) {
            return false;
        }
        cards[link.from].send(this, link, size, message);
        return true;
    }

    /** Passes on a message whose last bit has left its card. */
    void left(Link link, int size, Object message) {
        sentBytes[link.from] += size;
        network.leave(link, size, message);
    }

    /** Loses all messages of a node that have not left its card. */
    void clear(int node) {
        if (node < cards.length) {
            cards[node].clear(network, Arrays.copyOfRange(links, node * count, (node + 1) * count));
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
        return links[from * count + to].trunk.neededNanos;
    }

    /** Returns when the last message of a limited link is through. */
    public long linkDoneAt(int from, int to) {
        return links[from * count + to].freeAt();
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

    /** Returns the total message volume of a node whose last bit has left its card; 0 without a bandwidth. */
    public long sentBytes(int node) {
        return node < cards.length ? sentBytes[node] : 0;
    }
}
