package dev.drydock.sim.network;

import dev.drydock.engine.node.ReliableLink;
import dev.drydock.engine.node.Witness;
import dev.drydock.engine.node.guest.ServiceCall;
import dev.drydock.protocol.Message;
import dev.drydock.record.MessageLoss;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The network between nodes, and between clients and nodes: store and forward. A message leaves its sender's
 * {@link Card}, passes the bottleneck of its link after all that were sent before it, and then takes the
 * link's latency. It is lost if its link is cut when it leaves or when it arrives. Messages are never altered. Only
 * messages between nodes are duplicated: a client gets at most one answer to each attempt, and repeats its requests
 * itself.
 */
public final class Network extends Entity {

    /** Receives the messages of an endpoint. */
    public interface Receiver {

        /**
         * Called when a message arrives.
         *
         * @param from the sender's endpoint
         */
        void receive(int from, Object message);

        /** Called when the network has lost a message from or to a client, or holds it for a retransmission. */
        default void lost(Object message) {}

        /** Called when it is known that a message from or to a client arrives this much later because of losses. */
        default void delayed(Object message, long nanos) {}
    }

    private static final int ARRIVAL = 0;
    private static final int RESEND = 1;
    private static final int LATER = 2;

    private final Simulation simulation;
    private final NetworkSpec spec;
    private final Endpoints endpoints;
    private final int count;
    private final int nodes;
    private final int sites;
    private final Link[] links;
    private final Receiver[] receivers;

    final Bandwidth bandwidth;
    private final boolean ordered;
    private final boolean connections;

    /** By node: when a message to or from another node was last lost by chance, by the clock of the trial. */
    private final long[] lostAt;

    private final Impairment always;
    private final List<Impairment> impairments = new ArrayList<>();
    private final RandomStream random;
    private final Tracing tracing;
    private final Witness witness;
    private Impairment now;

    private Runnable beforeCut = () -> {};
    private final Traffic traffic = new Traffic();

    /** Null until a guest calls a service. */
    private ServiceLinks services;

    /** Creates a network without receivers. */
    public Network(Simulation simulation, NetworkSpec spec, Endpoints endpoints, Tracing tracing) {
        super(simulation);
        this.simulation = simulation;
        this.spec = spec;
        this.endpoints = endpoints;
        this.count = endpoints.count();
        this.nodes = endpoints.nodes().size();
        this.sites = endpoints.sites().size();
        this.links = endpoints.links(spec);
        this.receivers = new Receiver[count];
        this.bandwidth = new Bandwidth(simulation, this, spec, endpoints, links);
        this.connections = spec.connections();

        this.ordered = spec.ordered();
        this.lostAt = new long[nodes];
        Arrays.fill(lostAt, Long.MIN_VALUE);
        this.always = new Impairment(0, spec.duplicate(), spec.reorder(), 1);
        this.now = always;
        this.random = simulation.stream("network");
        this.tracing = tracing;
        this.witness = tracing.witness();
    }

    /** Sets the receiver of an endpoint. */
    public void attach(int endpoint, Receiver receiver) {
        receivers[endpoint] = receiver;
    }

    /** Returns the endpoint of the client of a session: the operator for -1, a registry's client below that. */
    public int site(long session) {
        if (session >= 0) {
            return nodes + (session <= Integer.MAX_VALUE ? (int) session % sites : (int) (session % sites));
        }
        return session == -1
                ? endpoints.operatorEndpoint()
                : endpoints.firstOfRegistry() + (int) ((-2 - session) % registrySites());
    }

    /** Returns the number of sites of a registry's clients. */
    public int registrySites() {
        return endpoints.registry().size();
    }

    /** Returns the number of sites of clients. */
    public int sites() {
        return sites;
    }

    /** Returns the mean latency from one endpoint to another, in nanoseconds. */
    public double meanLatency(int from, int to) {
        return links[from * count + to].meanLatency();
    }

    /**
     * Draws the fate of one packet that is not a message of the protocol, and so is neither traced nor counted.
     *
     * @return its latency in nanoseconds; -1 if it is lost
     */
    public long tryPacket(int from, int to, RandomStream draws) {
        return tryPacket(links[from * count + to], draws);
    }

    long tryPacket(Link link, RandomStream draws) {
        double arrives = (1 - link.loss) * (1 - now.loss());
        if (link.cuts > 0 || (arrives < 1 && !draws.nextBoolean(arrives))) {
            return -1;
        }
        return (long) (link.drawLatency(draws) * now.slower());
    }

    /** Returns the traffic between nodes. */
    public Traffic traffic() {
        return traffic;
    }

    /**
     * Sends a message.
     *
     * @param from the sender's endpoint
     * @param to another endpoint; the sender's for a {@link ServiceCall}
     * @param size of the message in bytes
     */
    public void send(int from, int to, int size, Object message) {
        announce(from, to, message);
        sendAnnounced(from, to, size, message);
    }

    /** Sends a message after a delay. */
    public void send(int from, int to, int size, Object message, long delayNanos) {
        announce(from, to, message);
        sendAnnounced(from, to, size, message, delayNanos);
    }

    /** Sends an announced message after a delay. */
    public void sendAnnounced(int from, int to, int size, Object message, long delayNanos) {
        Runnable sending = () -> sendAnnounced(from, to, size, message);
        if (delayNanos == 0) {
            sending.run();
        } else {
            simulation.schedule(this, delayNanos, LATER, 0, sending);
        }
    }

    /** Shows a message to the witness in the step that sends it. It must then be sent or {@linkplain #withdraw withdrawn}. */
    public void announce(int from, int to, Object message) {
        if (witness != null && from != to) {
            witness.sent(simulation.main().now(), number(from), number(to), message);
        }
    }

    /** Loses an announced message, because its sender has gone down. */
    public void withdraw(int from, int to, Object message) {
        if (witness != null && from != to) {
            witness.lost(simulation.main().now(), number(from), number(to), message, MessageLoss.SENDER_DOWN);
        }
    }

    /** Sends a message that was {@linkplain #announce announced}. */
    public void sendAnnounced(int from, int to, int size, Object message) {
        if (from == to) {
            callService(from, size, message);
            return;
        }
        Link link = links[from * count + to];
        if (from < nodes && to < nodes) {
            traffic.add(message, size);
            if (tracing.on()) {
                tracing.tell(What.SEND, name(from), name(to), message);
            }
        }
        tracing.hash().fold(((long) size << 32) | (from * count + to));
        if (!bandwidth.queue(link, size, message)) {
            leave(link, size, message);
        }
    }

    /** Puts a message that has left its sender on its link. */
    void leave(Link link, int size, Object message) {
        long left = link.leaves(simulation.now(), size);
        if (connections && link.cuts == 0) {
            sendReliably(link, left, message);
        } else if (isLost(link)) {
            drop(link, message);
        } else {
            carry(link, left, message);
            if (now.duplicate() > 0) {
                maybeDuplicate(link, left, message);
            }
        }
    }

    private boolean isLost(Link link) {
        return link.cuts > 0 || chance(link.loss) || chance(now.loss());
    }

    private void sendReliably(Link link, long left, Object message) {
        if (link.connection == null) {
            link.connection = new Connection(link);
        }
        if (!link.connection.send(message, left)) {
            noteLoss(link, message);
        }
    }

    private void maybeDuplicate(Link link, long left, Object message) {
        if (link.from < nodes && link.to < nodes && chance(now.duplicate())) {
            tracing.tell(What.DUPLICATE, name(link.from), name(link.to), message);
            if (witness != null) {
                witness.duplicated(simulation.main().now(), number(link.from), number(link.to), message);
            }
            carry(link, left, message);
        }
    }

    /** Loses what a node that goes down has not sent yet, and breaks its connections. */
    public void goesDown(int node) {
        bandwidth.clear(node);
        for (int other = 0; other < count; other++) {
            disconnect(links[node * count + other], MessageLoss.SENDER_DOWN);
            disconnect(links[other * count + node], MessageLoss.RECEIVER_DOWN);
        }
        if (services != null) {
            services.goesDown(node);
        }
    }

    private void disconnect(Link link, MessageLoss why) {
        if (link != null && link.connection != null) {
            link.connection.reset(message -> report(link, message, why));
        }
    }

    /** Delivers a client's message at once, whatever the state of its link. */
    public void handOver(int from, int to, Object message) {
        if (witness != null) {
            witness.sent(simulation.main().now(), number(from), number(to), message);
        }
        receivers[to].receive(from, message);
    }

    private void callService(int node, int size, Object message) {
        ServiceCall call = ServiceCall.in(message)
                .orElseThrow(
                        () -> new IllegalArgumentException("a node does not send messages to itself: " + name(node)));
        if (services == null) {
            services = new ServiceLinks(simulation, this, spec, endpoints, tracing);
        }
        services.send(node, call, size, message);
    }

    Receiver receiver(int endpoint) {
        return receivers[endpoint];
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        Link link = links[(int) argument];
        if (kind == RESEND) {
            link.connection.resend(simulation.now());
        } else if (kind == LATER) {
            ((Runnable) payload).run();
        } else if (link.cuts > 0) {
            drop(link, payload);
        } else {
            if (witness != null && link.to >= nodes) {
                witness.answered(simulation.main().now(), number(link.from), payload);
            }
            receivers[link.to].receive(link.from, payload);
        }
    }

    /** Cuts a link. Cuts are counted: the link works again after the same number of calls of {@link #join}. */
    public void cut(int from, int to) {
        beforeCut.run();
        links[from * count + to].cuts++;
        disconnect(links[from * count + to], MessageLoss.CUT_LINK);
    }

    /** Undoes one cut of a link. */
    public void join(int from, int to) {
        beforeCut.run();
        links[from * count + to].cuts--;
    }

    /** Cuts every link from and to an endpoint, or undoes one cut of each. */
    public void isolate(int endpoint, boolean off) {
        beforeCut.run();
        for (Link link : links) {
            if (link != null && (link.from == endpoint || link.to == endpoint)) {
                link.cuts += off ? 1 : -1;
                disconnect(link, MessageLoss.CUT_LINK);
            }
        }
    }

    /** Sets what is run before a link is cut or joined. */
    public void beforeCut(Runnable listener) {
        beforeCut = listener;
    }

    /** Returns the mean time there and back between two nodes now, in nanoseconds. */
    public long roundTrip(int node, int other) {
        return node == other ? 0 : (long) ((meanLatency(node, other) + meanLatency(other, node)) * now.slower());
    }

    /** Returns the longest {@link #roundTrip} of a node. */
    public long longestRoundTrip(int node) {
        long longest = 0;
        for (int other = 0; other < nodes; other++) {
            longest = Math.max(longest, roundTrip(node, other));
        }
        return longest;
    }

    /** Returns about the most that a round of messages between nodes can take without a fault or a queue; it may be infinite. */
    public double slowestRound() {
        double slowest = 0;
        for (Link link : links) {
            if (link != null && link.from < nodes && link.to < nodes) {
                slowest = Math.max(slowest, link.highLatency() + link.longestPassage);
            }
        }
        return 2 * slowest + (double) count * bandwidth.longestAtCard();
    }

    /** Returns the time until all that a node has sent has left its network card and its fullest link. */
    public long backlog(int node) {
        return bandwidth.backlog(node);
    }

    /** Returns the time until all that a node has sent has left its network card. */
    public long cardBacklog(int node) {
        return bandwidth.cardBacklog(node);
    }

    /** Returns the mean time from one endpoint to another now, in nanoseconds. */
    public long oneWay(int from, int to) {
        return from == to ? 0 : (long) (meanLatency(from, to) * now.slower());
    }

    /** True if a message between this node and another was lost by chance since a time of the trial. */
    public boolean hasLostMessage(int node, long since) {
        return lostAt[node] >= since;
    }

    /** Returns the share of its messages to other nodes that a node loses now, on its worst link. */
    public double loss(int node) {
        double worst = 0;
        for (int other = 0; other < nodes; other++) {
            worst = other == node ? worst : Math.max(worst, links[node * count + other].loss);
        }
        return 1 - (1 - worst) * (1 - now.loss());
    }

    /** True if the link from one endpoint to another is cut. */
    public boolean isCut(int from, int to) {
        return links[from * count + to].cuts > 0;
    }

    /** True if any link between nodes is cut. */
    public boolean isPartitioned() {
        for (Link link : links) {
            if (link != null && link.cuts > 0) {
                return true;
            }
        }
        return false;
    }

    /** Degrades the network until {@link #repair} is called with the same impairment. */
    public void impair(Impairment impairment) {
        impairments.add(impairment);
        recompute();
    }

    /** Ends an impairment. */
    public void repair(Impairment impairment) {
        impairments.remove(impairment);
        recompute();
    }

    /** Returns the time to transmit this number of bytes. */
    static long transmissionNanos(int bytes, long bitsPerSecond) {
        return bytes * 8_000_000_000L / bitsPerSecond;
    }

    private void recompute() {
        List<Impairment> all = new ArrayList<>(impairments);
        all.add(always);
        now = Impairment.together(all);
    }

    private void carry(Link link, long left, Object message) {
        long latency = drawLatency(link);
        long arrival = left + latency;
        if (chance(now.reorder())) {
            arrival += drawDetour(latency);
        } else if (ordered) {
            arrival = link.inOrder(arrival);
        } else if (link.from < nodes && link.to < nodes) {
            countOvertaking(link, arrival, message);
        }
        schedule(link, ARRIVAL, arrival, message);
    }

    /** Counts rejections only as far as overtaking explains them, and not where the scenario loses or reorders messages. */
    private void countOvertaking(Link link, long arrival, Object message) {
        if (link.inOrder(arrival) > arrival && link.loss + now.loss() + now.reorder() == 0) {
            links[link.to * count + link.from].early++;
            traffic.overtaking++;
        }
        if (link.early > 0 && message instanceof Message reply && reply.asksAgain()) {
            link.early--;
            traffic.outOfOrder++;
        }
    }

    private long drawLatency(Link link) {
        long latency = link.drawLatency(random);
        return now.slower() == 1 ? latency : (long) (latency * now.slower());
    }

    private long drawDetour(long latency) {
        return random.nextBetween(0, NetworkSpec.REORDER_FACTOR * Math.max(latency, 1));
    }

    private void schedule(Link link, int kind, long time, Object message) {
        simulation.schedule(this, time - simulation.now(), kind, link.from * count + link.to, message);
    }

    private final class Connection extends ReliableLink<Object> {
        private final Link link;

        Connection(Link link) {
            this.link = link;
        }

        @Override
        protected long transmit() {
            if (chance(link.loss) || chance(now.loss())) {
                return LOST;
            }
            long latency = drawLatency(link);
            return chance(now.reorder()) ? latency + drawDetour(latency) : latency;
        }

        @Override
        protected long roundTrip() {
            return Network.this.roundTrip(link.from, link.to);
        }

        @Override
        protected void wakeAt(long time) {
            schedule(link, RESEND, time, null);
        }

        @Override
        protected void deliver(Object message, long arrival, long delay) {
            int client = Math.max(link.from, link.to);
            if (delay > 0 && client < nodes) {
                noteLoss(link, message);
            } else if (delay > 0 && receivers[client] != null) {
                receivers[client].delayed(message, delay);
            }
            schedule(link, ARRIVAL, arrival, message);
        }

        @Override
        protected void giveUp(Object message) {
            drop(link, message);
        }
    }

    private boolean chance(double probability) {
        return probability > 0 && random.nextBoolean(probability);
    }

    private void drop(Link link, Object message) {
        report(link, message, link.cuts > 0 ? MessageLoss.CUT_LINK : MessageLoss.CHANCE);
        noteLoss(link, message);
    }

    /** Reports a message that will never arrive to the trace and the witness. */
    void report(Link link, Object message, MessageLoss why) {
        if (tracing.on()) {
            tracing.tell(What.DROP, name(link.from), name(link.to), message);
        }
        if (witness != null) {
            witness.lost(simulation.main().now(), number(link.from), number(link.to), message, why);
        }
    }

    private void noteLoss(Link link, Object message) {
        int client = Math.max(link.from, link.to);
        if (client >= nodes && receivers[client] != null) {
            receivers[client].lost(message);
        } else if (client < nodes && link.cuts == 0) {
            lostAt[link.from] = simulation.main().now();
            lostAt[link.to] = lostAt[link.from];
        }
    }

    /** The number of an endpoint for a witness. */
    private int number(int endpoint) {
        return endpoint < nodes ? endpoint + 1 : Witness.CLIENTS;
    }

    private String name(int endpoint) {
        if (endpoints.isNode(endpoint)) {
            return NAMES[endpoint];
        }
        return endpoint < nodes + sites()
                ? "clients"
                : endpoint < endpoints.firstOfRegistry() ? "operator" : "registry's clients";
    }

    private static final String[] NAMES = names();

    private static String[] names() {
        String[] names = new String[128];
        for (int i = 0; i < names.length; i++) {
            names[i] = "n" + (i + 1);
        }
        return names;
    }
}
