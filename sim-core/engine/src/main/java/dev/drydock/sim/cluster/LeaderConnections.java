package dev.drydock.sim.cluster;

import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Entity;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import java.util.Arrays;
import java.util.List;

/**
 * The connections of followers to their leader. They close when it crashes, halts or steps down, and the timer with which a
 * follower waits for it fires one latency later. A paused leader closes nothing, and the news does not cross a cut link.
 */
final class LeaderConnections<S> extends Entity implements NodeObserver<S> {
    private static final int NOBODY = -1;

    private final Surroundings around;
    private final List<? extends SimNode<S, ?>> nodes;
    private final TimerName timer;
    private final NodeObserver<S> next;
    private final boolean[] leads;
    private final int[] leaderOf;

    LeaderConnections(Surroundings around, List<? extends SimNode<S, ?>> nodes, TimerName timer, NodeObserver<S> next) {
        super(around.simulation());
        this.around = around;
        this.nodes = nodes;
        this.timer = timer;
        this.next = next;
        this.leads = new boolean[around.nodes().size()];
        this.leaderOf = new int[leads.length];
        Arrays.fill(leaderOf, NOBODY);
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
            changeRole(node, changed.role() == Role.LEADER);
        } else if (note instanceof Note.LeaderKnown known) {
            // The message may have been under way when its sender crashed.
            leaderOf[node] = known.leader().number() - 1;
            closeIfOrphaned(node);
        }
        next.noted(node, note);
    }

    @Override
    public void became(int node, Kind kind, String why) {
        if (kind == Kind.CRASHED || kind == Kind.HALTED) {
            changeRole(node, false);
        } else if (kind == Kind.RESUMED) {
            closeIfOrphaned(node);
        }
        next.became(node, kind, why);
    }

    private void changeRole(int node, boolean leading) {
        boolean resigns = leads[node] && !leading;
        leads[node] = leading;
        leaderOf[node] = NOBODY;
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

    @Override
    protected void handle(int follower, long argument, Object payload) {
        int leader = (int) argument;
        if (leaderOf[follower] == leader
                && nodes.get(follower).isRunning()
                && !around.network().isCut(leader, follower)) {
            leaderOf[follower] = NOBODY;
            nodes.get(follower).expireTimers(timer::equals);
        }
    }
}
