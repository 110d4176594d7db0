package dev.drydock.sim.registry.lease;

import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.registry.Registry;
import dev.drydock.protocol.registry.RegistryCommand;
import dev.drydock.protocol.registry.StoreAndRegistry;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.registry.ClientSessions;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.RegisteredService;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The registry of one group with all its users: a copy and a lessor at each node, the servers, and the balancers. */
public final class LeaseDirectory implements Directory, Network.Receiver, ForwardingObserver.Listener {
    /** Number of the client whose sessions lessors use for their proposals; the answers are ignored. */
    private static final int CLERK = 0;
    /** Numbers of clients that are set aside for containers; a simulation cannot have more entities. */
    private static final int MOST_CONTAINERS = 1 << 23;

    private final Simulation simulation;
    private long electedAt;
    private final RandomStream random;
    private final List<RegisteredService> services;
    private final SortedMap<String, Membership> byName = new TreeMap<>();
    private final List<Lessor> lessors = new ArrayList<>();
    private final List<NodeEndpoint> endpoints = new ArrayList<>();
    private final List<SimNode<?, ?>> nodes = new ArrayList<>();
    private final List<GroupClient> clients = new ArrayList<>();
    private final SortedMap<Integer, Watcher> watchers = new TreeMap<>();
    private Surroundings around;
    private ClientSessions sessions;
    private long clerkSession;
    private Consumer<String> remark = text -> {};

    /** The servers and balancers of one service. */
    private static final class Membership {
        private final RegisteredService service;
        private final List<Registrant> servers = new ArrayList<>();
        private final Subscriber[] subscribers;
        /** The containers that are up at time 0, with which every copy begins. */
        private final BitSet atStart = new BitSet();

        private int addedAtStart;

        /** The server and the last heartbeat of each lease that has expired. */
        private final Set<String> expired = new TreeSet<>();

        Membership(RegisteredService service) {
            this.service = service;
            this.subscribers = new Subscriber[service.balancers()];
        }
    }

    /** Creates a registry of these services on this number of nodes, without clients. */
    public LeaseDirectory(Simulation simulation, List<RegisteredService> services, int nodeCount) {
        this.simulation = simulation;
        this.random = simulation.stream("registry");
        this.services = List.copyOf(services);
        services.forEach(service -> byName.put(service.service(), new Membership(service)));
        for (int node = 0; node < nodeCount; node++) {
            lessors.add(new Lessor(simulation, this, node));
        }
    }

    @Override
    public StateMachine machine(int node) {
        Registry copy = lessors.get(node).renewed();
        byName.forEach((service, membership) -> {
            // Those that have left again are replayed too, as they leave a trace in snapshots.
            for (int server = 0; server < membership.addedAtStart; server++) {
                copy.apply(atStart(service, server, membership.atStart.get(server)));
            }
        });
        return new StoreAndRegistry(copy);
    }

    @Override
    public <S> NodeObserver<S> hearing(NodeObserver<S> other) {
        return new ForwardingObserver<>(other, this);
    }

    @Override
    public void noted(int node, Note note) {
        if (note instanceof Note.RoleChanged changed) {
            lessors.get(node).leads(changed.role() == Role.LEADER);
            electedAt = changed.role() == Role.LEADER ? simulation.now() : electedAt;
        }
    }

    @Override
    public void became(int node, Kind kind) {
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            lessors.get(node).leads(false);
            endpoints.get(node).down();
        }
    }

    @Override
    public <S, M extends Message> void settle(Surroundings group, List<SimNode<S, M>> all, Consumer<String> remarks) {
        around = group;
        remark = remarks;
        int count = services.stream().anyMatch(RegisteredService::inContainers) ? MOST_CONTAINERS : 1;
        for (RegisteredService service : services) {
            count += service.servers() + service.balancers();
        }
        Network network = group.network();
        sessions = new ClientSessions(random, count, network.registrySites());
        clerkSession = sessions.first(CLERK);
        for (SimNode<S, M> node : all) {
            nodes.add(node);
            NodeEndpoint endpoint = new NodeEndpoint(simulation, network, this, node);
            endpoints.add(endpoint);
            network.attach(node.index(), endpoint);
        }
        for (int site = 0; site < network.registrySites(); site++) {
            network.attach(network.site(sessions.first(site)), this);
        }
        clients.add(client("clerk", LeaseSpec.DEFAULTS));
        services.forEach(service -> enrol(byName.get(service.service())));
    }

    private GroupClient client(String name, LeaseSpec spec) {
        return new GroupClient(around, sessions, clients.size(), name, spec.timeoutNanos());
    }

    private void addServer(Membership membership) {
        RegisteredService service = membership.service;
        String name = name(membership.servers.size());
        GroupClient client = client(service.service() + "/" + name, LeaseSpec.of(service));
        clients.add(client);
        membership.servers.add(new Registrant(simulation, client, service, name));
    }

    @Override
    public void add(String service, int machine) {
        addServer(byName.get(service));
    }

    private void enrol(Membership membership) {
        RegisteredService service = membership.service;
        for (int server = 0; server < service.servers(); server++) {
            addServer(membership);
        }
        for (int number = 0; number < service.balancers(); number++) {
            int balancer = number;
            GroupClient client = client(service.service() + "/balancer" + number, LeaseSpec.of(service));
            clients.add(client);
            Consumer<List<String>> listed = servers -> listed(membership, balancer, servers);
            long delay = random.nextBetween(0, LeaseSpec.of(service).everyNanos() - 1);
            if (LeaseSpec.of(service).reading() == LeaseSpec.Reading.POLL) {
                new RegistryPoller(simulation, client, service, listed).start(delay);
            } else {
                int site = around.network().site(sessions.first(client.number()));
                Watcher.Place place = new Watcher.Place(client.number(), site, nodes.size());
                Watcher watcher = new Watcher(simulation, around.network(), place, service, listed);
                watchers.put(client.number(), watcher);
                watcher.start(delay);
            }
        }
    }

    private void listed(Membership membership, int balancer, List<String> names) {
        int[] servers = names.stream().mapToInt(LeaseDirectory::number).sorted().toArray();
        if (membership.subscribers[balancer] != null) {
            membership.subscribers[balancer].listed(servers);
        }
    }

    @Override
    public void receive(int from, Object message) {
        switch (message) {
            case ClientReply reply -> {
                int client = sessions.client(reply.request().session());
                if (client != CLERK) {
                    clients.get(client).receive(from, reply);
                }
            }
            case WatchMessage.Event event -> watchers.get(event.client()).receive(from, event);
            default -> throw new IllegalArgumentException("not for a client of the registry: " + message);
        }
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        byName.get(service).subscribers[balancer] = subscriber;
    }

    @Override
    public void up(String service, int server) {
        Membership membership = byName.get(service);
        long heartbeat = LeaseSpec.of(membership.service).heartbeatNanos();
        // Spreads the heartbeats of servers that start together.
        membership.servers.get(server).up(simulation.now() == 0 ? random.nextBetween(0, heartbeat - 1) : 0);
        if (begins(membership)) {
            listAtStart(membership, server, true);
        }
    }

    /** True if what a service's containers do now is part of the state in which the trial begins. */
    private boolean begins(Membership membership) {
        return simulation.now() == 0 && membership.service.inContainers();
    }

    private void listAtStart(Membership membership, int server, boolean listed) {
        membership.atStart.set(server, listed);
        membership.addedAtStart = membership.servers.size();
        lessors.forEach(lessor -> lessor.copy().apply(atStart(membership.service.service(), server, listed)));
        int[] servers = membership.atStart.stream().toArray();
        for (Subscriber subscriber : membership.subscribers) {
            subscriber.listed(servers);
        }
    }

    private static RegistryCommand atStart(String service, int server, boolean listed) {
        return listed
                ? new RegistryCommand.Register(service, name(server), 0)
                : new RegistryCommand.Deregister(service, name(server));
    }

    @Override
    public void down(String service, int server) {
        Membership membership = byName.get(service);
        membership.servers.get(server).down();
        if (begins(membership)) {
            listAtStart(membership, server, false);
        }
    }

    @Override
    public void leaves(String service, int server) {
        if (begins(byName.get(service))) {
            down(service, server);
        } else {
            byName.get(service).servers.get(server).leave();
        }
    }

    @Override
    public void paused(String service, int server, boolean paused) {
        byName.get(service).servers.get(server).life.set(Hold.FROZEN, this, paused);
    }

    @Override
    public void became(String service, int server, Condition condition) {
        byName.get(service).servers.get(server).life.set(Hold.DOWN, this, condition.down());
    }

    @Override
    public long expired(String service) {
        return byName.get(service).expired.size();
    }

    long ttlNanos(String service) {
        return LeaseSpec.of(byName.get(service).service).ttlNanos();
    }

    /** Returns the time between two signs of life of a node to its watchers. */
    long everyNanos() {
        return services.stream()
                .mapToLong(service -> LeaseSpec.of(service).everyNanos())
                .min()
                .orElseThrow();
    }

    List<String> listedAt(int node, String service) {
        return List.copyOf(lessors.get(node).copy().servers(service).keySet());
    }

    /** Called when a node's copy of a service's list has changed. */
    void changed(int node, String service) {
        endpoints.get(node).changed(service);
    }

    /**
     * Proposes to expire a lease, for the lessor of a node, as if a client beside the node had sent the request; the
     * answer is ignored. Each proposal has a session of its own, because the outcome of the previous one is unknown.
     */
    void propose(int node, RegistryCommand.Expire expire) {
        if (nodes.get(node).isRunning()) {
            RequestId id = new RequestId(clerkSession, 1);
            nodes.get(node).receive(around.network().site(clerkSession), new ClientRequest(id, expire));
            clerkSession = sessions.next(clerkSession);
        }
    }

    /** Called whenever a node applies the expiry of a lease, which it does again after a restart. */
    void expired(String service, String server, long heartbeat) {
        if (byName.get(service).expired.add(server + "/" + heartbeat)) {
            remark.accept("the registry takes " + service + "/" + server + " off its list: its lease has run out");
        }
    }

    private static String name(int server) {
        return "s" + (server + 1);
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(1)) - 1;
    }

    /** Orders the names of services as the scenario lists them, so that a new name changes nothing. */
    Comparator<String> order() {
        List<String> names = services.stream().map(RegisteredService::service).toList();
        return Comparator.comparingInt(names::indexOf);
    }

    @Override
    public long electedAt() {
        return electedAt;
    }
}
