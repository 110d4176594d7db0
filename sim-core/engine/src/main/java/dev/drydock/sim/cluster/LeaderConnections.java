package dev.drydock.sim.cluster;

import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Entity;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.workload.NodeSessions;
import java.util.Arrays;
import java.util.List;

/**
 * The connections of followers to their leader. They close when it crashes, halts or steps down, and the timer with which a
 * follower waits for it fires one latency later. A paused leader or a dead machine closes nothing, and the news does not cross a cut link.
 *
 * <p>If nodes serve only in a quorum, a leader likewise notices when too many followers have gone down, and a node that stops
 * leading or following disconnects its clients.
 */
final class LeaderConnections<S> extends Entity implements NodeObserver<S> {
    private static final int NOBODY = -1;

    private final Surroundings around;
    private final List<? extends SimNode<S, ?>> nodes;
    private final TimerName timer;
    private final NodeObserver<S> next;
    private final boolean[] leads;
    private final int[] leaderOf;
    /** The latest role of each node; null before its first. */
    private final Note.RoleChanged[] reported;

    /** Both are null unless nodes serve only in a quorum. */
    private TimerName quorumTimer;

    private NodeSessions sessions;

    LeaderConnections(Surroundings around, List<? extends SimNode<S, ?>> nodes, TimerName timer, NodeObserver<S> next) {
        super(around.simulation());
        this.around = around;
        this.nodes = nodes;
        this.timer = timer;
        this.next = next;
        this.leads = new boolean[around.nodes().size()];
        this.leaderOf = new int[leads.length];
        this.reported = new Note.RoleChanged[leads.length];
        Arrays.fill(leaderOf, NOBODY);
    }

    /** Lets nodes serve only in a quorum; a leader waits for its majority with this timer. */
    void requireQuorum(TimerName ofLeader, NodeSessions ofClients) {
        quorumTimer = ofLeader;
        sessions = ofClients;
    }

    @Override
    public void started(int node, S state) {
        next.started(node, state);
    }

    @Override
    public void stepped(int node, S before, S after) {
        next.stepped(node, before, after);
    }

    @Override
    public void noted(int node, Note note) {
        if (note instanceof Note.RoleChanged changed) {
            if (!keepsLeader(reported[node], changed)) {
                changeRole(node, changed.role() == Role.LEADER);
            }
            reported[node] = changed;
        } else if (note instanceof Note.LeaderKnown known) {
            // The message may have been under way when its sender crashed.
            leaderOf[node] = known.leader().number() - 1;
            closeIfOrphaned(node);
            if (sessions != null) {
                sessions.serves(node, leaderOf[node]);
            }
        }
        next.noted(node, note);
    }

    @Override
    public void became(int node, Kind kind, String why) {
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            changeRole(node, false);
            for (int other = 0; other < leads.length; other++) {
                checkQuorum(other, node);
            }
        } else if (kind == Kind.RESUMED) {
            closeIfOrphaned(node);
            checkQuorum(node, node);
        }
        next.became(node, kind, why);
    }

    /** Whether a node only gains or loses its vote, which does not affect its connection. */
    private static boolean keepsLeader(Note.RoleChanged before, Note.RoleChanged after) {
        return before != null
                && before.term() == after.term()
                && before.role() != after.role()
                && follows(before.role())
                && follows(after.role());
    }

    private static boolean follows(Role role) {
        return role == Role.FOLLOWER || role == Role.LEARNER;
    }

    private void changeRole(int node, boolean leading) {
        boolean resigns = leads[node] && !leading;
        leads[node] = leading;
        leaderOf[node] = NOBODY;
        if (sessions != null && leading) {
            sessions.serves(node, node);
        } else if (sessions != null) {
            sessions.stops(node);
        }
        for (int other = 0; resigns && other < leads.length; other++) {
            closeIfOrphaned(other);
        }
    }

    private void closeIfOrphaned(int follower) {
        int leader = leaderOf[follower];
        if (leader != NOBODY && leader != follower && !leads[leader]) {
            around.simulation().schedule(this, (long) around.network().meanLatency(leader, follower), follower, leader);
        }
    }

    /** Lets a leader count its connections when news from a node can have reached it. */
    private void checkQuorum(int leader, int from) {
        if (quorumTimer != null && leads[leader]) {
            long latency = leader == from ? 0 : (long) around.network().meanLatency(from, leader);
            around.simulation().schedule(this, latency, leader, leader);
        }
    }

    private void stepDownIfAlone(int leader) {
        boolean connected = around.membership().majority(member -> {
            int other = member.number() - 1;
            return nodes.get(other).isUp()
                    || nodes.get(other).isSilent()
                    || (other != leader && around.network().isCut(other, leader));
        });
        if (!connected && leads[leader] && nodes.get(leader).isRunning()) {
            nodes.get(leader).expireTimers(quorumTimer::equals);
        }
    }

    /** Handles news about a leader's connections at a node, which may be that leader. */
    @Override
    protected void handle(int node, long argument, Object payload) {
        int leader = (int) argument;
        if (node == leader) {
            stepDownIfAlone(leader);
        } else {
            giveUp(node, leader);
        }
    }

    private void giveUp(int follower, int leader) {
        if (leaderOf[follower] == leader
                && !leads[leader]
                && nodes.get(follower).isRunning()
                && !nodes.get(leader).isSilent()
                && !around.network().isCut(leader, follower)) {
            leaderOf[follower] = NOBODY;
            nodes.get(follower).expireTimers(timer::equals);
        }
    }
}
