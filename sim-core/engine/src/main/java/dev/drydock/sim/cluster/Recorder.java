package dev.drydock.sim.cluster;

import dev.drydock.engine.node.guest.GuestState;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.record.Disruption;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.Leadership;
import dev.drydock.record.course.OperationRules;
import dev.drydock.record.course.TimelineRecorder;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.node.NodeAccounts;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.Replicas;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.operator.OperatorObserver;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.SlowFaults;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/** Receives all events of one group and passes them on to the parts of the record. */
final class Recorder<S> implements NodeObserver<S>, OperatorObserver {
    private final Simulation simulation;
    /** As the nodes see it: its clock is ahead if they started before time 0. */
    private final Simulation ofNodes;

    private final List<NodeId> nodes;
    private final Tracing tracing;
    private final int[] downBands;
    private final BitSet wasDown = new BitSet();
    private final int[] pauseBands;
    private final SharedRecorder shared;
    private int operatorBand = -1;

    final Leadership leadership;

    /** Null without clients. */
    GroupCondition condition;

    /** Null without clients. */
    Laggards laggards;

    /** Takes the state of a node after a step, to find out whether it holds back writes; null without clients. */
    ObjIntConsumer<S> holding;

    NodeAccounts accounts;

    /** Null unless the nodes are guests. */
    CatchUp catchUp;

    /** Empty unless the nodes are guests. */
    final ReportedLeaders leaders = new ReportedLeaders();

    /** Null unless the group is a shard. */
    Shards.Watcher watcher;

    private IntPredicate timedOut;

    final InvariantChecks<S> invariants;
    final TimelineRecorder course;

    Recorder(
            ClusterSpec spec,
            InvariantChecks<S> invariants,
            Surroundings around,
            SharedRecorder shared,
            TimelineRecorder course) {
        this.shared = shared;
        this.course = course;
        this.simulation = around.simulation().main();
        this.ofNodes = around.simulation();
        this.nodes = around.nodes();
        this.invariants = invariants;
        this.tracing = around.tracing();
        MeasureSpec measure = spec.measure();
        this.leadership =
                new Leadership(nodes.size(), measure.window(), around.network().traffic());
        leadership.expectLeaderAmong(spec.group().leaders());
        if (spec.group().protocol().electsLeader()) {
            leadership.expectLeaders();
        }

        this.downBands = new int[nodes.size()];
        this.pauseBands = new int[nodes.size()];
        Arrays.fill(downBands, -1);
        Arrays.fill(pauseBands, -1);
        around.network().beforeCut(this::linksChange);
    }

    private void linksChange() {
        if (condition != null) {
            condition.changes(simulation.now());
        }
        if (watcher != null) {
            watcher.reachChanges();
        }
    }

    /** Starts to follow what keeps the group from answering, before its nodes boot. */
    GroupCondition diagnose(
            ClusterSpec spec,
            Surroundings around,
            List<? extends SimNode<?, ?>> all,
            SlowFaults slow,
            OperationRules rules) {
        condition = new GroupCondition(nodes.size(), leadership, new GroupLayout(spec, around, all, slow), rules);
        timedOut = node -> all.get(node).hasTimedOut();

        return condition;
    }

    @Override
    public void started(int node, S state) {
        invariants.started(simulation.now(), node, state);
        observe(node, state);
    }

    @Override
    public void stepped(int node, S before, S after) {
        invariants.stepped(simulation.now(), node, before, after);
        observe(node, after);
        if (accounts.holds.mayHold(node)) {
            holding.accept(after, node);
        }
    }

    private void observe(int node, S state) {
        if (catchUp != null && state instanceof GuestState guest) {
            catchUp.observe(simulation.now(), node, guest.reached());
            leaders.afterStep(simulation.now(), tracing.witness());
        }
    }

    @Override
    public void noted(int node, Note note) {
        String name = tracing.naming().of(node + 1);
        switch (note) {
            case Note.RoleChanged(Role role, long term) -> {
                if (catchUp != null && role == Role.LEADER) {
                    leaders.leads(simulation.now(), name, term);
                }
                if (condition != null) {
                    boolean invited = leadership.role(node) == Role.FOLLOWER && !timedOut.test(node);
                    condition.changesRole(simulation.now(), node, role, invited);
                }
                leadership.startedEarlier(ofNodes.now() - simulation.now());
                leadership.changeRole(simulation.now(), node, role, term);
                accounts.leads(leadership.isPresent() ? leadership.leader() : -1);
                if (watcher != null) {
                    watcher.rolesChanged();
                }
                course.add(simulation.now(), kind(role), name, term, "");
                if (tracing.on()) {
                    tracing.tell(What.ROLE, name, "-", role + " in term " + term);
                }
            }
            case Note.LeaderKnown(NodeId leader, long term) -> {
                if (tracing.on()) {
                    tracing.tell(What.REMARK, name, leader.toString(), "follows " + leader + " in term " + term);
                }
            }
            case Note.MembersChanged(List<NodeId> now) -> {
                course.add(simulation.now(), Kind.MEMBERS, name, 0, text(now));
                tracing.tell(What.REMARK, name, "-", "the members are " + text(now));
            }
            case Note.Remark(String text) -> {
                TimelineEvent.Mark mark = note.equals(Replicas.LOST_WRITES) ? TimelineEvent.Mark.LOST_WRITES : null;
                if (mark != null && watcher != null) {
                    watcher.lostWrites(node);
                }
                course.add(new TimelineEvent(simulation.now(), Kind.REMARK, name, 0, text, mark));
                tracing.tell(What.REMARK, name, "-", text);
            }
        }
    }

    @Override
    public void became(int node, Kind kind, String why) {
        long now = simulation.now();
        String name = tracing.naming().of(node + 1);
        course.add(now, kind, name, 0, why);
        if (kind != Kind.STARTED || wasDown.get(node)) {
            shared.disturbances.add(now);
        }
        if (condition != null) {
            condition.becomes(now, node, kind);
        }
        leadership.startedEarlier(ofNodes.now() - now);
        switch (kind) {
            case STARTED -> {
                course.close(now, downBands[node]);
                leadership.setRunning(now, node, true);
                tracing.tell(What.START, name, "-", why);
            }
            case CRASHED -> goesDown(node, Disruption.CRASH, What.CRASH, why);
            case HALTED -> {
                if (watcher != null) {
                    watcher.halted(node, why);
                }
                goesDown(node, Disruption.HALT, What.HALT, why);
            }
            case PAUSED -> {
                shared.disturbed();
                pauseBands[node] = open(Disruption.PAUSE, node);
                leadership.setRunning(now, node, false);
                tracing.tell(What.PAUSE, name, "-", why);
            }
            case RESUMED -> {
                course.close(now, pauseBands[node]);
                leadership.setRunning(now, node, true);
                tracing.tell(What.RESUME, name, "-", why);
            }
            default -> throw new IllegalArgumentException("a node does not become " + kind);
        }
        accounts.leads(leadership.isPresent() ? leadership.leader() : -1);
        accounts.holds.startsOrStops(node, kind == Kind.RESUMED);
        if (watcher != null) {
            watcher.rolesChanged();
            watcher.reachChanges();
        }
    }

    @Override
    public void asks(Administration command) {
        int leader = leadership.leader();
        if (laggards != null) {
            laggards.asked(command, leader);
        }
        operates(Operator.unseats(command, leader < 0 ? Optional.empty() : Optional.of(nodes.get(leader))));
    }

    @Override
    public void asked(String what) {
        shared.disturbances.add(simulation.now());
        operatorBand = course.open(simulation.now(), "operator: " + what, Disruption.TASK);
        course.add(simulation.now(), Kind.ASKED, "-", 0, what);
    }

    @Override
    public void answered(String what, Kind how, String why) {
        operates(false);
        shared.disturbances.add(simulation.now());
        course.close(simulation.now(), operatorBand);
        course.add(simulation.now(), how, "-", 0, why.isEmpty() ? what : what + ": " + why);
    }

    @Override
    public void remarked(String text) {
        course.add(simulation.now(), Kind.REMARK, "-", 0, text);
        tracing.tell(What.REMARK, "-", "-", text);
    }

    /** Marks the end of the prelude. */
    void markRunning() {
        leadership.startedEarlier(ofNodes.now());
        leadership.markRunning();
        course.keepPresentState();
    }

    void operates(boolean begins) {
        if (condition != null) {
            condition.operates(simulation.now(), begins);
        }
    }

    private int open(String kind, int node) {
        String id = tracing.naming().of(node + 1);
        return course.open(simulation.now(), kind + " " + id, Disruption.ofNodes(kind, List.of(List.of(id))));
    }

    private void goesDown(int node, String kind, What what, String why) {
        long now = simulation.now();
        shared.disturbed();
        course.close(now, pauseBands[node]);
        downBands[node] = open(kind, node);
        wasDown.set(node);
        leadership.crash(now, node);
        tracing.tell(what, nodes.get(node).toString(), "-", why);
    }

    private static String text(List<NodeId> some) {
        return some.stream().map(NodeId::toString).collect(Collectors.joining(" "));
    }

    private static Kind kind(Role role) {
        return switch (role) {
            case LEARNER -> Kind.LEARNER;
            case FOLLOWER -> Kind.FOLLOWER;
            case PRE_CANDIDATE -> Kind.PRE_CANDIDATE;
            case CANDIDATE -> Kind.CANDIDATE;
            case LEADER -> Kind.LEADER;
        };
    }
}
