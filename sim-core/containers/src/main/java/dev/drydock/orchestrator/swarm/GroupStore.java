package dev.drydock.orchestrator.swarm;

import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateMachine;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A store whose managers are the nodes of a consensus group in the same simulation. The leading node proposes every
 * change to its own log; a change takes effect when that node applies it, after a quorum has stored it. Changes that a
 * deposed leader proposed but did not apply are lost; in swarmkit they may survive in the next leader's log.
 *
 * <p>The first manager is on the first machine, and so on; it crashes, returns and is cut off with its machine.
 */
final class GroupStore extends Entity implements Store, Resident, MachineObserver, ForwardingObserver.Listener {
    private static final int LOOK = 0;
    private static final int APPLIED = 1;
    /** First session number of the registry's clients; each change has a session of its own. */
    private static final long FIRST_SESSION = -2;

    static final String KEY = "swarm/changes";

    private final Simulation simulation;
    private final List<SimNode<?, ?>> nodes = new ArrayList<>();
    private final SortedMap<Long, Runnable> proposed = new TreeMap<>();
    private final List<Leadership> observers = new ArrayList<>();
    private Network network;
    private boolean[] leads = {};
    private long[] terms = {};
    private int leader = -1;
    private long changes;

    /** Creates a store whose managers have no group yet. */
    GroupStore(Simulation simulation, Machines machines) {
        super(simulation);
        this.simulation = simulation;
        machines.observe(this);
    }

    /** Returns the number of managers. */
    int managers() {
        return nodes.size();
    }

    /** Returns the name of the leading manager, such as {@code n1}. */
    String leaderName() {
        return nodes.get(leader).name();
    }

    @Override
    public void observe(Leadership observer) {
        observers.add(observer);
        if (leader >= 0) {
            observer.elected();
        }
    }

    @Override
    public void commit(Runnable whenCommitted) {
        if (leader < 0) {
            return;
        }
        long number = changes++;
        proposed.put(number, whenCommitted);
        long session = FIRST_SESSION - number;
        RequestId id = new RequestId(session, 1);
        ClientRequest request = new ClientRequest(id, new KeyValueCommand.Put(KEY, Long.toString(number)));
        nodes.get(leader).receive(network.site(session), request);
    }

    /** Handles a change that a node has applied; it takes effect if that node leads. */
    void applied(int node, long number) {
        if (node == leader) {
            simulation.schedule(this, 0, APPLIED, number);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == LOOK) {
            check();
            return;
        }
        Runnable change = proposed.remove(argument);
        if (change != null) {
            change.run();
        }
    }

    /** Finds the leader: of the nodes that are heard and consider themselves leader, the one with the highest term. */
    private void check() {
        int found = -1;
        for (int node = 0; node < leads.length; node++) {
            boolean able = leads[node]
                    && nodes.get(node).isRunning()
                    && !nodes.get(node).is(Hold.CUT_OFF);
            if (able && (found < 0 || terms[node] > terms[found])) {
                found = node;
            }
        }
        if (found == leader) {
            return;
        }
        if (leader >= 0) {
            leader = -1;
            proposed.clear();
            observers.forEach(Leadership::deposed);
        }
        if (found >= 0) {
            leader = found;
            observers.forEach(Leadership::elected);
        }
    }

    private void lookSoon() {
        simulation.schedule(this, 0, LOOK, 0);
    }

    @Override
    public StateMachine machine(int node) {
        return new ManagerMachine(node, this);
    }

    @Override
    public <S> NodeObserver<S> hearing(NodeObserver<S> other) {
        return new ForwardingObserver<>(other, this);
    }

    @Override
    public void noted(int node, Note note) {
        if (note instanceof Note.RoleChanged(Role role, long term)) {
            leads[node] = role == Role.LEADER;
            terms[node] = term;
            lookSoon();
        }
    }

    @Override
    public void became(int node, Kind kind) {
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            leads[node] = false;
        }
        lookSoon();
    }

    @Override
    public <S, M extends Message> void settle(Surroundings group, List<SimNode<S, M>> all, Consumer<String> remarks) {
        network = group.network();
        nodes.addAll(all);
        leads = new boolean[all.size()];
        terms = new long[all.size()];
        for (int site = 0; site < network.registrySites(); site++) {
            // The leader learns the outcome by applying the change, so replies are ignored.
            network.attach(network.site(FIRST_SESSION - site), (from, message) -> {});
        }
    }

    private boolean hosts(int machine) {
        return machine < nodes.size();
    }

    @Override
    public void crashed(int machine) {
        if (hosts(machine)) {
            nodes.get(machine).hold(Hold.DOWN, this, true);
            lookSoon();
        }
    }

    @Override
    public void restored(int machine) {
        if (hosts(machine)) {
            nodes.get(machine).hold(Hold.DOWN, this, false);
        }
    }

    @Override
    public void cut(int machine, boolean off) {
        if (hosts(machine)) {
            nodes.get(machine).hold(Hold.CUT_OFF, this, off);
            lookSoon();
        }
    }
}
