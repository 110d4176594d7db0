package dev.drydock.record.course;

import dev.drydock.protocol.Role;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.Troubles.Period;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * What kept a group, or one of its nodes, from answering at each moment. It follows from roles, processes and links alone,
 * and so holds for every protocol. Each change must be reported before it takes effect: all changes of one instant are
 * then assessed together.
 */
public final class GroupCondition implements Connectivity {
    private static final long NEVER = Troubles.NEVER;

    /** Elections keep failing if none is won within this many of the longest timeouts after a node first stood. */
    private static final int FAILING_AFTER = 2;

    /** A leader that checks its quorum has stepped down after this many of the longest timeouts. */
    private static final int STUCK_AFTER = 3;

    /** The members and links of a group as they are now. Nodes are numbered from 0. */
    public interface Layout {
        /** Returns true if no fault cuts the link from one node to another. */
        boolean isOpen(int from, int to);

        /** Returns true if a node may be a member. */
        boolean isMember(int node);

        /** Returns true if a node belongs to the group without a vote. */
        default boolean isLearner(int node) {
            return false;
        }

        /** Returns true if the condition holds for a majority of the members. */
        boolean majority(IntPredicate holds);

        /** Returns why nodes do not hear from a working leader in time; with -1, why they elect none. */
        Term obstacle(int leader);

        /** Returns the queue or the shortage that delays the messages of nodes beyond their timeouts, or else this cause. */
        default OperationCause overload(OperationCause otherwise) {
            return otherwise;
        }

        /** Returns true if a node went down with its machine, which closes no connections. */
        default boolean isSilent(int node) {
            return false;
        }

        /** Returns why no majority is running. */
        default Term absence() {
            return GroupKind.DOWN.of();
        }
    }

    private static final class Node {
        Kind process = Kind.CRASHED;

        /** The last time in which it was down, frozen or cut off. */
        Period absence;

        long downUntil = -1;

        /** Whether it has missed messages of the present leader. */
        boolean lostTouch;

        /** Whether it has ever belonged to the group, unlike a spare. */
        boolean belonged;

        long lostOfficeAt = -1;
        OperationCause lostOfficeBy;
    }

    private final Leadership leadership;
    private final Layout layout;
    private final Tuning tuning;
    private final OperationRules rules;

    /** The longest timeout of the protocol; 0 if it is not known. */
    private final long timeout;

    private final Node[] nodes;
    private final Troubles troubles = new Troubles();

    private long changedAt;
    private boolean needsMajority = true;
    private boolean operated;
    private BooleanSupplier targetLags = () -> false;

    /** The leader that reaches a majority; -1 if there is none. */
    private int leader = -1;

    /** The leader that was lost last, as long as it keeps its role and no election has begun; otherwise -1. */
    private int away = -1;

    private OperationCause lostBy = OperationCause.FIRST_ELECTION;

    /** How the last leader was deposed. */
    private OperationCause deposedBy = OperationCause.DEPOSED;

    /** Why a node stood against the present leader; null if none did. */
    private OperationCause challenge;

    /** The cause of the last assessment, and what it turns into if it lasts until {@link #overdueAt}. */
    private OperationCause assessed;

    private OperationCause overdue;
    private long overdueAt = NEVER;

    /** Creates the condition of a group whose nodes are down. */
    public GroupCondition(int count, Leadership leadership, Layout layout, Tuning tuning) {
        this(count, leadership, layout, new OperationRules(tuning));
    }

    /** Creates the condition of a group that may share its rules with other shards. */
    public GroupCondition(int count, Leadership leadership, Layout layout, OperationRules rules) {
        this.leadership = leadership;
        this.layout = layout;
        this.tuning = rules.tuning;
        this.rules = rules;
        this.timeout = tuning.timeout().map(TimeRange::maxNanos).orElse(0L);
        this.nodes = new Node[count];
        for (int node = 0; node < count; node++) {
            nodes[node] = new Node();
        }
    }

    /** Returns the rules for its causes. */
    public OperationRules rules() {
        return rules;
    }

    /** Says that a node can answer alone, so that only its own state explains why it does not. */
    public void needsNoMajority() {
        needsMajority = false;
        rules.needsNoMajority();
    }

    /** Announces a change of links, members or roles. */
    public void changes(long now) {
        if (changedAt != now) {
            settle(now);
            changedAt = now;
        }
    }

    /** Records that a node starts, crashes, halts, is paused or resumes. */
    public void becomes(long now, int node, Kind kind) {
        changes(now);
        nodes[node].process = kind;
        if (!isRunning(node)) {
            nodes[node].downUntil = kind == Kind.PAUSED ? nodes[node].downUntil : NEVER;
        } else if (kind == Kind.STARTED) {
            nodes[node].downUntil = now;
        }
    }

    /** Records that the operator's task begins or ends. */
    public void operates(long now, boolean begins) {
        changes(now);
        challenge = operated && leadership.leader() != leader ? OperationCause.HANDOVER : challenge;
        operated = begins;
    }

    /**
     * Announces a change of a node's role.
     *
     * @param invited true if a follower stands because of a message, and not because its timer fired
     */
    public void changesRole(long now, int node, Role role, boolean invited) {
        changes(now);
        away = node == away || role == Role.CANDIDATE ? -1 : away;
        if (role != Role.CANDIDATE && role != Role.PRE_CANDIDATE) {
            return;
        }
        if (overdue == OperationCause.FAILING_ELECTIONS && overdueAt == NEVER && timeout > 0 && hasQuorum(node)) {
            overdueAt = now + FAILING_AFTER * timeout;
        }
        if (leader < 0 || node == leader) {
            return;
        }
        if (invited) {
            challenge = OperationCause.HANDOVER;
        } else if (nodes[node].lostTouch) {
            challenge = role == Role.CANDIDATE ? OperationCause.DISRUPTED : challenge;
        } else {
            challenge = explain(OperationCause.DEPOSED, leader);
        }
    }

    /** Records that a node has answered a write that it got at this time, which shows that the group could answer. */
    public void served(long since, long now) {
        settle(now);
        if (troubles.beganBefore(since)) {
            troubles.withdraw();
        }
    }

    /** Records that a node has got a request. */
    public void asked(int node, long now) {
        if (isSought(now) && (leads(node) || !hasLeaders())) {
            reached(now, now);
        }
    }

    /** Records that a request which can be answered has been with the group since this time. */
    public void reached(long since, long now) {
        if (isSought(now)) {
            troubles.reached(since);
        }
    }

    private boolean isSought(long now) {
        return troubles.awaitsRequest() && trouble(now) == null;
    }

    /** Returns an outage's time by the number of its cause. */
    long[] split(Outage outage, long clientTimeout) {
        settle(outage.from() + outage.nanos());
        // After a timeout at each node that may be down, any client that was looking has found one that answers.
        return troubles.split(outage, clientTimeout * Math.max(1, nodes.length / 2));
    }

    /** Returns what keeps the group from answering now; null if nothing does. */
    public OperationCause trouble(long now) {
        settle(now);
        return troubles.present();
    }

    /** Returns true if a node that sends clients on does so because of a change that was asked for. */
    public boolean handsOver(int node) {
        return operated || wasRemoved(node);
    }

    private boolean wasRemoved(int node) {
        return nodes[node].belonged && !belongs(node);
    }

    private boolean belongs(int node) {
        return layout.isMember(node) || isLearner(node);
    }

    /** Returns true if a node belongs to the group without a vote, so that no majority waits for it. */
    public boolean isLearner(int node) {
        return layout.isLearner(node);
    }

    /** Sets what finds out whether the operator's transfer waits for its target to catch up. */
    public void targetLagsIf(BooleanSupplier test) {
        targetLags = test;
    }

    /** Returns the cause for a client that a node sends on because it {@link #handsOver}. */
    public OperationCause ofHandover() {
        return operated && targetLags.getAsBoolean() ? OperationCause.LAGGING_TARGET : OperationCause.HANDOVER;
    }

    /** Returns why a node has not answered a request that was sent at this time; null if it has been working. */
    public OperationCause silence(int node, long since, long now) {
        settle(now);
        Node asked = nodes[node];
        if (asked.downUntil > since) {
            return wasRemoved(node) ? OperationCause.HANDOVER : OperationCause.NODE_DOWN;
        } else if (2 * absent(node, since, now) > now - since) {
            return asked.absence.cause;
        } else if (asked.lostOfficeAt <= since) {
            // A leader that was replaced in its absence takes requests until it learns of that, and may never answer
            // them.
            boolean replaced = absent(node, since, now) > 0 && asked.lostOfficeAt >= asked.absence.from && !leads(node);
            return replaced ? asked.absence.cause : null;
        }
        // Once the leader is deposed, only the client's timeout ends the wait, however soon another is elected.
        boolean abandoned = isDeposition(asked.lostOfficeBy) && 2 * (now - asked.lostOfficeAt) > now - since;
        return abandoned ? OperationCause.NODE_DEPOSED : asked.lostOfficeBy;
    }

    /** Returns why an attempt that timed out for this cause must be repeated. */
    OperationCause ofRepeat(OperationCause timedOut) {
        return timedOut == OperationCause.NODE_DEPOSED ? deposedBy : timedOut;
    }

    private static boolean isDeposition(OperationCause cause) {
        return cause == OperationCause.DEPOSED || cause == OperationCause.DISRUPTED;
    }

    /** Returns true if a node has gone down or lost its office since this time, and so will not answer what it got then. */
    public boolean isGone(int node, long since) {
        return nodes[node].downUntil > since
                || (nodes[node].lostOfficeAt > since && leadership.role(node) != Role.LEADER);
    }

    /** Returns true if a node is the leader and reaches a majority. */
    public boolean leads(int node) {
        return leader == node;
    }

    /** Returns true if a node that worked has been deposed since this time. */
    public boolean wasDeposed(int node, long since) {
        return nodes[node].lostOfficeAt > since && nodes[node].lostOfficeBy == OperationCause.DEPOSED;
    }

    /** Returns true if a node has been down, frozen or cut off since this time. */
    public boolean lacksPeer(long since) {
        boolean lacks = false;
        for (Node node : nodes) {
            lacks |= node.absence != null && node.absence.until > since;
        }
        return lacks;
    }

    /** Returns true if neither the group nor a node has had any trouble since this time. */
    public boolean isCalmSince(long since, long now) {
        settle(now);
        return troubles.noneSince(since) && !lacksPeer(since);
    }

    /** Returns true if the protocol has leaders. */
    public boolean hasLeaders() {
        return leadership.hasRoles();
    }

    /** Returns true if one trouble of the group lasted from before one time until after another. */
    boolean lasted(long from, long until) {
        settle(until);
        return troubles.beganBefore(from);
    }

    /** Returns for how long between two times the last absence of a node lasted. */
    public long absent(int node, long from, long until) {
        return nodes[node].absence == null ? 0 : nodes[node].absence.overlap(from, until);
    }

    /** Returns the kind of a node's last absence, if it had one. */
    public OperationCause absence(int node) {
        return nodes[node].absence.cause;
    }

    /**
     * Adds the times between two moments in which the group could not answer, and returns their sum.
     *
     * @param nanos by the number of the cause
     */
    long spend(long from, long until, long[] nanos) {
        return troubles.spend(from, until, nanos);
    }

    /** Forgets the periods that ended before this time, if there are many. */
    void forget(long before) {
        troubles.forget(before);
    }

    /** Brings the periods up to date. */
    void settle(long now) {
        if (changedAt != NEVER) {
            assess(changedAt);
            changedAt = NEVER;
        }
        if (overdueAt <= now && troubles.beganBefore(overdueAt)) {
            troubles.begin(overdue == OperationCause.FAILING_ELECTIONS ? explain(overdue, -1) : overdue, overdueAt);
            rules.causedElection(troubles.present());
        }
    }

    private void assess(long now) {
        boolean connected = false;
        for (int node = 0; node < nodes.length; node++) {
            boolean quorum = hasQuorum(node);
            connected |= quorum;
            assessNode(node, quorum, now);
        }
        int nominal = leadership.isPresent() ? leadership.leader() : -1;
        follow(nominal >= 0 && hasQuorum(nominal) ? nominal : -1, now);
        OperationCause cause = null;
        OperationCause later = null;
        if (!needsMajority && !leadership.hasRoles()) {
            return;
        } else if (!connected) {
            cause = layout.majority(this::isRunning)
                    ? OperationCause.NO_CONNECTED_MAJORITY
                    : OperationCause.NO_MAJORITY;
        } else if (lacks(tuning.write()) || (leader < 0 && lacks(tuning.election()))) {
            cause = OperationCause.NO_QUORUM;
        } else if (leader < 0 && leadership.hasRoles()) {
            cause = lostBy;
            later = nominal >= 0 && blocks(nominal) ? OperationCause.STUCK_LEADER : OperationCause.FAILING_ELECTIONS;
        }
        if (cause != assessed || later != overdue) {
            assessed = cause;
            overdue = later;
            overdueAt = later == OperationCause.STUCK_LEADER ? now + 1 + STUCK_AFTER * timeout : NEVER;
            if (cause == OperationCause.NO_MAJORITY && rules.lacksDetail(cause)) {
                rules.detail(cause, layout.absence());
            }
            troubles.begin(cause, now);
        }
    }

    private void assessNode(int index, boolean quorum, long now) {
        Node node = nodes[index];
        node.belonged |= belongs(index);
        OperationCause cause = null;
        if (node.process == Kind.PAUSED) {
            cause = OperationCause.NODE_FROZEN;
        } else if (!isRunning(index)) {
            cause = OperationCause.NODE_DOWN;
            node.downUntil = NEVER;
        } else if (!quorum && layout.majority(this::isRunning)) {
            cause = OperationCause.NODE_CUT_OFF;
        }
        boolean isAbsent = node.absence != null && node.absence.until == NEVER;
        if (isAbsent && node.absence.cause == cause) {
            return;
        } else if (isAbsent) {
            node.absence.until = now;
        }
        node.absence = cause == null ? node.absence : new Period(cause, now);
    }

    /** Notes which leader reaches a majority, why the last one no longer does, and which nodes do not hear from it. */
    private void follow(int present, long now) {
        if (present != leader) {
            if (leader >= 0) {
                loseLeader(now);
            } else if (present == away && assessed == OperationCause.ELECTION) {
                rules.leaderCameBack();
            }
            away = present < 0 ? away : -1;
            leader = present;
            challenge = null;
            for (Node node : nodes) {
                node.lostTouch = false;
            }
        }
        for (int node = 0; leader >= 0 && node < nodes.length; node++) {
            nodes[node].lostTouch |= !isRunning(node) || !layout.isOpen(leader, node) || !layout.isMember(node);
        }
    }

    private void loseLeader(long now) {
        Node lost = nodes[leader];
        lost.lostOfficeAt = now;
        if (hasQuorum(leader)) {
            lostBy = operated || !layout.isMember(leader) ? OperationCause.HANDOVER : challenge;
            lostBy = lostBy == null ? explain(OperationCause.DEPOSED, leader) : lostBy;
            lost.lostOfficeBy = lostBy;
            deposedBy = isDeposition(lostBy) ? lostBy : deposedBy;
            rules.causedElection(lostBy);
            return;
        }
        boolean alone = isRunning(leader) && !layout.majority(this::isRunning);
        lostBy = OperationCause.ELECTION;
        away = leader;
        lost.lostOfficeBy = alone ? OperationCause.NO_MAJORITY : lost.absence.cause;
        rules.leaderLost(
                switch (lost.process) {
                    case CRASHED -> GroupKind.CRASHED;
                    case HALTED -> GroupKind.HALTED;
                    case PAUSED -> GroupKind.FROZE;
                    default -> alone ? GroupKind.ALONE : GroupKind.ISOLATED;
                },
                lost.process == Kind.PAUSED || layout.isSilent(leader) || (isRunning(leader) && !alone));
    }

    /** Returns true if no node reaches as many as a quorum needs that is larger than a majority. */
    private boolean lacks(Tuning.Quorum quorum) {
        for (int node = 0; node < nodes.length; node++) {
            int reached = 0;
            for (int other = 0; other < nodes.length && reached < quorum.size(); other++) {
                reached += reaches(node, other) && layout.isMember(other) ? 1 : 0;
            }
            if (reached == quorum.size()) {
                return false;
            }
        }
        if (rules.lacksDetail(OperationCause.NO_QUORUM)) {
            rules.detail(OperationCause.NO_QUORUM, Term.NOTHING.keyed(quorum.key(), quorum.size()));
        }
        return true;
    }

    /** Returns the overload behind a cause; or else the cause, which gets its detail. */
    private OperationCause explain(OperationCause cause, int node) {
        OperationCause root = layout.overload(cause);
        if (root == cause && rules.lacksDetail(cause)) {
            rules.detail(cause, layout.obstacle(node));
        }
        return root;
    }

    /** Returns true if no node has a majority without those that still hear from this leader. */
    private boolean blocks(int stuck) {
        for (int node = 0; node < nodes.length; node++) {
            int candidate = node;
            if (layout.majority(other -> other != stuck && !layout.isOpen(stuck, other) && reaches(candidate, other))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean isOpen(int from, int to) {
        return layout.isOpen(from, to);
    }

    @Override
    public boolean majority(IntPredicate holds) {
        return layout.majority(holds);
    }

    @Override
    public boolean isRunning(int node) {
        return nodes[node].process == Kind.STARTED || nodes[node].process == Kind.RESUMED;
    }
}
