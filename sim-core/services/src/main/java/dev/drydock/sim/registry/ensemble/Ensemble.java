package dev.drydock.sim.registry.ensemble;

import dev.drydock.engine.Life;
import dev.drydock.engine.Timer;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.RequestId;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.NodeLinks;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.registry.ClientSessions;
import dev.drydock.sim.registry.Discovery;
import dev.drydock.sim.registry.RegisteredService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The nodes of a registry and the network that leads to them. Clients and nodes talk over TCP: a packet that is lost is
 * sent again, after a pause that doubles each time. A message is the action that its receiver takes.
 */
public final class Ensemble extends Entity {
    private static final long FIRST_PAUSE_NANOS = 200_000_000;
    private static final long LONGEST_PAUSE_NANOS = 120_000_000_000L;

    /** Linux gives a connection up after this many. */
    private static final int TRIES = 16;

    private final Simulation simulation;
    private final RandomStream random;
    private final List<RegisteredService> services;
    private final List<Instance> instances = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final Map<Integer, Discovery.Checks> checks = new TreeMap<>();
    private Network network;
    private NodeLinks links;
    private Consumer<String> remarks;
    private ClientSessions sessions;
    private long proposer;
    private boolean stopsWithoutQuorum;

    Ensemble(Simulation simulation, List<RegisteredService> services) {
        super(simulation);
        this.simulation = simulation;
        this.random = simulation.stream("registry");
        this.services = List.copyOf(services);
    }

    void settle(Surroundings group, Consumer<String> timeline) {
        network = group.network();
        links = new NodeLinks(group, node -> members.get(node).node());
        remarks = timeline;
        sessions = new ClientSessions(random, 1, network.registrySites());
        proposer = sessions.first(0);
        for (int site = 0; site < network.registrySites(); site++) {
            network.attach(site(site), (from, answerToAProposal) -> {});
        }
    }

    void stopWithoutQuorum() {
        stopsWithoutQuorum = true;
    }

    /** True if the protocol itself watches the connections between nodes, and gives up a leader or a majority that is lost. */
    public boolean stopsWithoutQuorum() {
        return stopsWithoutQuorum;
    }

    /** Returns the current time. */
    public long now() {
        return simulation.now();
    }

    /** Creates a timer that is not running. */
    public Timer timer(Runnable action) {
        return simulation.timer(action);
    }

    /** Creates a timer of a client's process; see {@link Life#timer}. */
    public Timer timer(Life life, Runnable action) {
        return life.timer(simulation, action);
    }

    /** Draws a time from 0 up to, but not including, a limit; 0 if that is 0. */
    public long upTo(long nanos) {
        return nanos == 0 ? 0 : random.nextLong(nanos);
    }

    /** Returns the services, by number. */
    public List<RegisteredService> services() {
        return services;
    }

    /** Returns the number of servers that are no containers. */
    public int fixedServers() {
        return services.stream().mapToInt(RegisteredService::servers).sum();
    }

    /** Returns the servers that all services have had so far, by id. */
    public List<Instance> instances() {
        return instances;
    }

    /** Returns the nodes. */
    public List<Member> members() {
        return members;
    }

    /** Draws a node. */
    public Member anyMember() {
        return members.get(random.nextInt(members.size()));
    }

    /** Returns the node that a client tries after this one. */
    public Member after(Member member) {
        return members.get((member.index() + 1) % members.size());
    }

    /** Returns the site of a client: clients are at the places of the nodes, in turn. */
    public int site(int client) {
        return network.site(sessions.first(client));
    }

    /** Returns the way to check the servers of a service. */
    public Discovery.Checks checks(int service) {
        return checks.get(service);
    }

    void checks(int service, Discovery.Checks means) {
        checks.put(service, means);
    }

    /** Counts an occurrence among the exact counts of the simulation. */
    public void count(String name) {
        simulation.counts().add(name, 1);
    }

    /** Adds a sentence to the timeline. */
    public void remark(String text) {
        remarks.accept(text);
    }

    /** True if messages get from one node to another and back. */
    public boolean connects(Member one, Member other) {
        return links.isOpen(one.index(), other.index()) && links.isOpen(other.index(), one.index());
    }

    /** True if a node exchanges messages with enough running nodes to make a majority. */
    boolean hasQuorum(Member member) {
        return links.hasQuorum(member.index());
    }

    /** Runs an action in an event of its own. */
    public void after(long delayNanos, Runnable action) {
        simulation.schedule(this, delayNanos, 0, 0, action);
    }

    @Override
    protected void handle(int kind, long argument, Object action) {
        ((Runnable) action).run();
    }

    /** Sends a message between two endpoints of the network. */
    void send(int from, int to, Runnable message) {
        transmit(from, to, message, 1);
    }

    private void transmit(int from, int to, Runnable message, int attempt) {
        long latency = from == to ? 0 : network.tryPacket(from, to, random);
        if (latency >= 0) {
            after(latency, message);
        } else if (attempt < TRIES) {
            long pause = Math.min(FIRST_PAUSE_NANOS << (attempt - 1), LONGEST_PAUSE_NANOS);
            after(pause, () -> transmit(from, to, message, attempt + 1));
        }
    }

    /** Hands a command to a node as a client beside it would. Each has a session of its own, as none awaits its answer. */
    void submit(SimNode<?, ?> node, Change change) {
        node.receive(network.site(proposer), new ClientRequest(new RequestId(proposer, 1), change));
        proposer = sessions.next(proposer);
    }

    /** Returns true if the condition holds for a majority of the nodes that vote, which spares do not. */
    public boolean majority(Predicate<Member> holds) {
        return links.majority(node -> holds.test(members.get(node)));
    }
}
