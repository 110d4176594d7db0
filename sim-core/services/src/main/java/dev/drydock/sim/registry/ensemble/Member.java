package dev.drydock.sim.registry.ensemble;

import dev.drydock.protocol.Role;
import dev.drydock.sim.node.SimNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One node of a registry: its copy of the catalog, what it knows about the leader, and its clients' connections. */
public final class Member {
    private final Ensemble ensemble;
    private final int index;
    private final Set<Connection> connections = new LinkedHashSet<>();
    /** Messages that arrived while it was paused. */
    private final List<Runnable> held = new ArrayList<>();
    /** The latest write of each server's client that has not been applied here, by id. */
    private final Map<Integer, Write> writes = new TreeMap<>();

    private SimNode<?, ?> node;
    private Catalog copy;
    private Role role = Role.FOLLOWER;
    private long term;
    private Member leader;
    private boolean notifying;

    private record Write(Change change, Runnable done) {}

    Member(Ensemble ensemble, int index) {
        this.ensemble = ensemble;
        this.index = index;
    }

    void runsOn(SimNode<?, ?> own) {
        node = own;
    }

    /** Returns its number, from 0. */
    public int index() {
        return index;
    }

    /** Returns the node that runs the protocol. */
    public SimNode<?, ?> node() {
        return node;
    }

    /** Returns its copy of the catalog; null if it has never started. */
    public Catalog copy() {
        return copy;
    }

    void copy(Catalog fresh) {
        copy = fresh;
    }

    /** True if it believes that it leads. */
    public boolean leads() {
        return role == Role.LEADER;
    }

    Role role() {
        return role;
    }

    /** Returns the term of its leader. */
    public long term() {
        return term;
    }

    /** Returns the node that it takes for the leader, which may be itself or be dead; null if it knows none. */
    public Member leader() {
        return leader;
    }

    void became(Role next, long inTerm) {
        role = next;
        term = inTerm;
        leader = leads() ? this : null;
    }

    void follows(Member other, long inTerm) {
        leader = other;
        term = inTerm;
    }

    /** Forgets all that was in memory, and closes the connections. */
    void wentDown() {
        became(Role.FOLLOWER, term);
        held.clear();
        writes.clear();
        closeAll();
    }

    /** Closes the connections of all clients. */
    public void closeAll() {
        List.copyOf(connections).forEach(Connection::close);
    }

    Set<Connection> connections() {
        return connections;
    }

    /** Takes an action now, or when the node resumes; not at all if it is down. */
    public void handle(Runnable action) {
        if (node.isRunning()) {
            action.run();
        } else if (node.isUp()) {
            held.add(action);
        }
    }

    void resumed() {
        List<Runnable> missed = List.copyOf(held);
        held.clear();
        missed.forEach(this::handle);
    }

    /** Takes an action in a later event, unless the node has gone down by then. */
    public void later(long delayNanos, Runnable action) {
        ensemble.after(delayNanos, inThisLife(action));
    }

    private Runnable inThisLife(Runnable action) {
        int life = node.downs();
        return () -> {
            if (life == node.downs()) {
                handle(action);
            }
        };
    }

    /** Sends a message to another node, or to itself. */
    public void send(Member to, Runnable message) {
        ensemble.send(index, to.index, to.inThisLife(message));
    }

    /** Sends a message to the node that it takes for the leader, which handles it only if it still leads. */
    public void toLeader(Consumer<Member> message) {
        Member to = leader;
        if (to != null) {
            send(to, () -> {
                if (to.leads()) {
                    message.accept(to);
                }
            });
        }
    }

    /** Proposes a command to the protocol; only the leader's proposals succeed. */
    public void propose(Change change) {
        ensemble.submit(node, change);
    }

    /** Passes a client's command to the leader, and reports when it has been applied here, if ever. */
    public void write(Change change, Runnable done) {
        writes.put(change.id(), new Write(change, done));
        toLeader(to -> to.propose(change));
    }

    /** Answers the write that an entry now reflects, and the watches of clients. */
    void applied(int id) {
        Write write = writes.get(id);
        if (write != null && copy.session(id) >= write.change().session()) {
            writes.remove(id);
            write.done().run();
        }
        if (!notifying) {
            notifying = true;
            ensemble.after(0, () -> {
                notifying = false;
                handle(this::announce);
            });
        }
    }

    private void announce() {
        List.copyOf(connections).forEach(Connection::notifyWatch);
        if (leads()) {
            // These systems tell followers of a commit at once, not with the next heartbeat.
            node.expireTimers(timer -> timer.name().equals("HEARTBEAT"));
        }
    }
}
