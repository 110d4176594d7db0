package dev.drydock.sim.registry.ensemble;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.registry.StoreAndRegistry;
import dev.drydock.record.TimelineEvent;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.RegisteredService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Connects a {@link RegistrySystem} with the nodes of a group, and with the servers and balancers of services.
 *
 * <p>A trial begins in the steady state: the servers that are up at time 0 are registered, the balancers have their
 * lists, and one node starts an election at once. Otherwise the first half minute would measure the start.
 */
public final class EnsembleDirectory implements Directory, ForwardingObserver.Listener {
    /** A protocol may set its election timer in several stages. */
    private static final int STAGES = 3;

    private final Ensemble ensemble;
    private final RegistrySystem system;
    private final Map<String, Listed> byName = new TreeMap<>();
    private final List<Instance> instances;
    private final List<Registrant> registrants = new ArrayList<>();
    private final Catalog initial;
    private long electedAt;

    /** One service. */
    private static final class Listed {
        final RegisteredService service;
        final int number;
        /** By server. */
        final List<Instance> instances = new ArrayList<>();

        final List<ServerList> lists = new ArrayList<>();
        /** The latest revision that any node has applied. */
        long revision;

        long expired;

        Listed(RegisteredService service, int number) {
            this.service = service;
            this.number = number;
        }
    }

    /** Creates a registry of these services on this number of nodes. */
    public EnsembleDirectory(
            Simulation simulation,
            List<RegisteredService> services,
            int nodes,
            Function<Ensemble, RegistrySystem> system) {
        this.ensemble = new Ensemble(simulation, services);
        this.instances = ensemble.instances();
        this.initial = new Catalog(ensemble, null);
        for (RegisteredService service : services) {
            Listed listed = new Listed(service, byName.size());
            byName.put(service.service(), listed);
            for (int server = 0; server < service.servers(); server++) {
                initial.atStart(add(listed, instances.size()).id(), true);
            }
        }
        for (int node = 0; node < nodes; node++) {
            ensemble.members().add(new Member(ensemble, node));
        }
        this.system = system.apply(ensemble);
    }

    private Instance add(Listed listed, int host) {
        Instance instance = new Instance(
                instances.size(), listed.number, listed.instances.size(), listed.service, host, new Life());
        instances.add(instance);
        listed.instances.add(instance);
        return instance;
    }

    @Override
    public void add(String service, int machine) {
        registrants.add(system.registrant(add(byName.get(service), ensemble.fixedServers() + machine)));
    }

    @Override
    public <S, M extends Message> void settle(Surroundings group, List<SimNode<S, M>> all, Consumer<String> remarks) {
        ensemble.settle(group, remarks);
        all.forEach(node -> ensemble.members().get(node.index()).runsOn(node));
        instances.forEach(instance -> registrants.add(system.registrant(instance)));
        ensemble.after(0, () -> {
            List<Member> voters = group.membership().initial().stream()
                    .map(id -> ensemble.members().get(id.number() - 1))
                    .filter(member -> member.node().isRunning())
                    .toList();
            if (!voters.isEmpty()) {
                // Such nodes elect the one with the highest number, as ZooKeeper's do.
                boolean ranked = ensemble.stopsWithoutQuorum();
                stand(ranked ? voters.getLast() : voters.get((int) ensemble.upTo(voters.size())), STAGES);
            }
        });
    }

    @Override
    public void nodesStopWithoutQuorum() {
        ensemble.stopWithoutQuorum();
    }

    @Override
    public boolean hastensFirstElection() {
        return true;
    }

    private void stand(Member member, int stages) {
        if (stages > 0 && member.role() == Role.FOLLOWER && member.leader() == null) {
            member.node().expireTimers(timer -> true);
            member.later(0, () -> stand(member, stages - 1));
        }
    }

    @Override
    public StateMachine machine(int node) {
        Member member = ensemble.members().get(node);
        Catalog copy = new Catalog(ensemble, new CopyListener(member));
        copy.startAs(initial);
        member.copy(copy);
        return new StoreAndRegistry(copy, Change.class);
    }

    /** Passes the changes of a copy on when the step of the protocol is over. */
    private final class CopyListener implements Catalog.Listener {
        private final Member member;

        CopyListener(Member member) {
            this.member = member;
        }

        @Override
        public void applied(Change change, boolean listChanged) {
            Instance instance = instances.get(change.id());
            Listed listed = byName.get(instance.of().service());
            long revision = member.copy().revision(instance.service());
            if (listChanged && revision > listed.revision) {
                listed.revision = revision;
                if (change.kind() == Change.Kind.EXPIRE || change.kind() == Change.Kind.MACHINE_FAILED) {
                    listed.expired++;
                    ensemble.remark(system.removal(instance, change.kind()));
                }
            }
            member.later(0, () -> passOn(instance));
        }

        @Override
        public void restored() {
            member.later(0, () -> instances.forEach(this::passOn));
        }

        private void passOn(Instance instance) {
            member.applied(instance.id());
            system.applied(member, instance);
        }
    }

    @Override
    public <S> NodeObserver<S> hearing(NodeObserver<S> other) {
        return new ForwardingObserver<>(other, this);
    }

    @Override
    public void noted(int node, Note note) {
        Member member = ensemble.members().get(node);
        if (note instanceof Note.RoleChanged(Role role, long term)) {
            member.became(role, term);
            electedAt = role == Role.LEADER ? ensemble.now() : electedAt;
            changed(member);
        } else if (note instanceof Note.LeaderKnown(NodeId leader, long term)) {
            member.follows(ensemble.members().get(leader.number() - 1), term);
            changed(member);
        }
    }

    @Override
    public void became(int node, TimelineEvent.Kind kind) {
        Member member = ensemble.members().get(node);
        switch (kind) {
            case CRASHED, HALTED -> {
                member.wentDown();
                changed(member);
            }
            case STARTED -> changed(member);
            case RESUMED -> ensemble.after(0, member::resumed);
            default -> {}
        }
    }

    @Override
    public void became(String service, int server, Condition condition) {
        life(service, server).set(Hold.DOWN, this, condition.down());
        registrant(service, server).became(condition);
    }

    /** Notes come in the middle of a step of the protocol, when nothing may be proposed. */
    private void changed(Member member) {
        ensemble.after(0, () -> system.changed(member));
    }

    @Override
    public void checks(String service, Checks checks) {
        ensemble.checks(byName.get(service).number, checks);
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        Listed listed = byName.get(service);
        ServerList list = new ServerList(listed.number, listed.service, subscriber);
        listed.lists.add(list);
        list.show(initial.listing(listed.number));
        system.follow(list);
    }

    private Registrant registrant(String service, int server) {
        return registrants.get(byName.get(service).instances.get(server).id());
    }

    private Life life(String service, int server) {
        return byName.get(service).instances.get(server).life();
    }

    @Override
    public void up(String service, int server) {
        Listed listed = byName.get(service);
        int id = listed.instances.get(server).id();
        if (listed.service.inContainers()) {
            atStart(listed, server, true);
        }
        if (ensemble.now() == 0 && initial.has(id)) {
            registrants.get(id).start(true);
        } else {
            life(service, server).boot().run(() -> registrants.get(id).start(false));
        }
    }

    @Override
    public void down(String service, int server) {
        registrant(service, server).stop();
        atStart(byName.get(service), server, false);
    }

    @Override
    public void leaves(String service, int server) {
        Listed listed = byName.get(service);
        if (ensemble.now() == 0 && listed.service.inContainers()) {
            // A deregistration that is still on its way would hit the container after a restart in the prelude.
            down(service, server);
        } else {
            life(service, server).boot().run(registrant(service, server)::leave);
            atStart(listed, server, false);
        }
    }

    /** A server that is down from time 0 has never been there, and a container that is up then has always been. */
    private void atStart(Listed listed, int server, boolean is) {
        if (ensemble.now() == 0) {
            int id = listed.instances.get(server).id();
            initial.atStart(id, is);
            ensemble.members().stream()
                    .filter(member -> member.copy() != null)
                    .forEach(member -> member.copy().atStart(id, is));
            listed.lists.forEach(list -> list.show(initial.listing(listed.number)));
        }
    }

    @Override
    public void paused(String service, int server, boolean paused) {
        life(service, server).set(Hold.FROZEN, this, paused);
    }

    @Override
    public long expired(String service) {
        return byName.get(service).expired;
    }

    @Override
    public long electedAt() {
        return electedAt;
    }
}
