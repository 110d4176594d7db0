package dev.drydock.sim.workload;

import dev.drydock.record.NodeResource;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.Setbacks;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Meter;
import dev.drydock.sim.node.NodeAccounts;
import dev.drydock.sim.node.NodeWaits;
import java.util.List;

/** Splits the time of an attempt that was answered among the things that it waited for. */
final class AttemptSplit {
    /** An answer may have waited for this many rounds before the last, such as a read for the round under way. */
    private static final int EARLIER_ROUNDS = 2;

    private static final NodeResource[] PROCESSOR = {NodeResource.CPU, NodeResource.CPU_WAIT, NodeResource.CPU_SYNC};
    private static final NodeResource[] DISK = {NodeResource.DISK, NodeResource.DISK_CAPACITY};

    private final Diagnosis diagnosis;
    private final Network network;
    private final List<NodeWaits> nodes;
    private final SlowFaults slow;
    private final NodeAccounts accounts;
    private final AnswerPath path;
    private boolean notesWaits;

    AttemptSplit(Diagnosis diagnosis) {
        this.diagnosis = diagnosis;
        this.network = diagnosis.network;
        this.nodes = diagnosis.nodes;
        this.slow = diagnosis.slow;
        this.accounts = diagnosis.accounts;
        this.path = new AnswerPath(network, nodes);
    }

    /**
     * Splits the time of an attempt whose answer arrives now.
     *
     * @param measured false if it is only to be described, so that its waits must not change a measure
     */
    void split(AttemptTrace attempt, Setbacks setbacks, long now, boolean measured) {
        notesWaits = measured;
        GroupCondition condition = diagnosis.condition;
        accounts.sample(now - attempt.sent);
        if (measured) {
            accounts.noteWaits();
        }
        long there = setbacks.skip(attempt.arrived);
        there -= take(setbacks, OperationCause.MESSAGE_LOST, attempt.requestResent, there);
        addWay(setbacks, attempt, attempt.site, attempt.node, there, 0, attempt.sent);
        long inside = attempt.answered - attempt.arrived;
        long left = setbacks.answered(attempt.answered);
        long troubled = inside - left;
        long absent = condition.absent(attempt.node, attempt.arrived, attempt.answered);
        boolean answeredWhileCutOff = absent == inside && attempt.handled == attempt.arrived + attempt.queued;
        if (absent > troubled && !answeredWhileCutOff) {
            left -= take(setbacks, condition.absence(attempt.node), absent - troubled, left);
        }
        NodeWaits node = nodes.get(attempt.node);
        left -= takeLost(setbacks, attempt, node, attempt.queuedLost, left);
        left -= takeProcessor(setbacks, attempt, node, attempt.queued - attempt.queuedLost, left);
        if (left > 0) {
            left = splitRounds(attempt, setbacks, left, now);
        }
        left -= takeHeld(attempt, setbacks, left, now);
        OperationCause among = diagnosis.amongNodes(attempt.node, left, attempt.answered);
        if (among == OperationCause.REPLICATION && diagnosis.inContainers) {
            left -= takeEarlierLosses(attempt, setbacks, left, now);
        }
        if (among == OperationCause.REPLICATION && !diagnosis.controlsNodes) {
            setbacks.add(OperationCause.UNCONTROLLED, left);
        } else if (among == OperationCause.REPLICATION) {
            left -= takeUnexplained(attempt, setbacks, left);
            addNetwork(setbacks, among, left, attempt.arrived, attempt.answered);
        } else {
            setbacks.add(among, left);
        }
        long back = setbacks.skip(now);

        back -= take(setbacks, OperationCause.MESSAGE_LOST, attempt.replyResent, back);
        long sending = Bandwidth.of(network).cardBusyNanos(attempt.answerer) - attempt.cardBusy;
        addWay(setbacks, attempt, attempt.answerer, attempt.site, back, sending, now - back);
    }

    /** Adds the way to or from the client, during which the sender's card was busy for some time. */
    private void addWay(
            Setbacks setbacks, AttemptTrace attempt, int from, int to, long nanos, long cardBusy, long sent) {
        long beyond = Math.max(0, nanos - network.oneWay(from, to));
        long left = nanos
                - takeSending(setbacks, from, to, Bandwidth.of(network).isLimited(from, to) ? nanos : cardBusy, beyond);
        left -= take(setbacks, OperationCause.AVOIDED, attempt.detour / 2, left);
        addNetwork(setbacks, OperationCause.CLIENT_NETWORK, left, sent, sent);
    }

    /**
     * Takes the waits on the {@link AnswerPath}. The time before it belongs to the leader's holds, then to earlier rounds like it, and
     * then to what is saturated on the path. A window that is full because of a saturated resource counts as that resource.
     *
     * @return what remains of the time that was left
     */
    private long splitRounds(AttemptTrace attempt, Setbacks setbacks, long whole, long now) {
        long held = attempt.writes ? attempt.held : 0;
        path.follow(attempt, held > 0, now);
        long left = whole;
        Meter saturated = null;
        for (int i = 0; i < path.length; i++) {
            AnswerPath.Hop hop = path.hop(i);
            left -= takeLost(setbacks, attempt, hop.node, hop.lost, left);
            saturated = path.before > 0 ? diagnosis.busiest(saturated, hop.node.node(), hop.to) : null;
        }
        // A loss of processor time is no sample of what earlier rounds took.
        long round = Math.max(1, attempt.answered - attempt.handled - path.before - (whole - left));
        long before = Math.max(0, Math.min(path.before, left - round));
        held = Math.min(held, before);
        long delayed = take(
                setbacks,
                OperationCause.BATCH_DELAY,
                (long) ((double) held * attempt.delayed / Math.max(1, attempt.held)),
                held);
        held -= delayed;
        long full = slow.isCalmSince(attempt.sent) && 2 * attempt.full > attempt.held - attempt.delayed ? held : 0;
        long earlier = Math.min(before - delayed - full, Math.max(held - full, EARLIER_ROUNDS * round));
        long rest = before - delayed - full - earlier;
        left -= delayed;
        long waits = takePath(attempt, setbacks, 1 + (double) earlier / round, left);
        left -= waits;
        // Of the rounds that a write waited out for the next batch, a larger window would save the time in the network.
        long window =
                full + (long) (Math.min(held - full, round) * Math.max(0, 1 - (double) waits / (round + earlier)));
        if (saturated != null) {
            return left - takeSaturated(setbacks, attempt, saturated, Math.min(window + rest, left));
        }
        left -= take(setbacks, OperationCause.WINDOW, window, left);
        long busy = path.length == 1 ? 0 : Math.max(0, Math.min(rest, attempt.worked - waits));
        return left - takeProcessor(setbacks, attempt, nodes.get(attempt.node), busy, left);
    }

    private long takePath(AttemptTrace attempt, Setbacks setbacks, double rounds, long whole) {
        long left = whole;
        for (int i = 0; i < path.length; i++) {
            AnswerPath.Hop hop = path.hop(i);
            left -= takeProcessor(setbacks, attempt, hop.node, (long) (rounds * hop.processor), left);
            left -= takeDisk(setbacks, attempt, hop.node, (long) (rounds * hop.disk), left);
            left -= takeSending(setbacks, hop.node.node(), hop.to, (long) (rounds * hop.sending), left);
        }
        return whole - left;
    }

    private long takeSaturated(Setbacks setbacks, AttemptTrace attempt, Meter meter, long nanos) {
        NodeWaits node = nodes.get(meter.node);
        if (meter.resource == NodeResource.CPU) {
            long lost = takeLost(
                    setbacks,
                    attempt,
                    node,
                    (long) (nanos * accounts.recent(accounts.of(NodeResource.CPU_WAIT, meter.node))),
                    nanos);
            return lost + takeProcessor(setbacks, attempt, node, nanos, nanos - lost);
        } else if (meter.resource == NodeResource.DISK_CAPACITY) {
            return takeDisk(setbacks, attempt, node, nanos, nanos);
        }
        note(meter, nanos);
        return take(setbacks, OperationCause.BANDWIDTH, nanos, nanos);
    }

    private long takeSending(Setbacks setbacks, int from, int to, long nanos, long left) {
        long taken = take(setbacks, OperationCause.BANDWIDTH, nanos, left);
        if (taken > 0) {
            note(from < nodes.size() ? accounts.of(NodeResource.CARD, from) : null, taken);
            note(accounts.ofLink(from, to), taken);
        }
        return taken;
    }

    private void note(NodeResource[] resources, NodeWaits node, long nanos) {
        for (int i = 0; nanos > 0 && i < resources.length; i++) {
            note(accounts.of(resources[i], node.node()), nanos);
        }
    }

    private void note(Meter meter, long nanos) {
        if (meter != null && notesWaits) {
            meter.waited(nanos);
        }
    }

    /** Takes what the network cannot explain of a wait for other nodes, as far as a node was short of processor time. */
    private long takeEarlierLosses(AttemptTrace attempt, Setbacks setbacks, long left, long now) {
        long trip = network.longestRoundTrip(attempt.node);
        if (left <= (1 + EARLIER_ROUNDS) * trip) {
            return 0;
        }
        NodeWaits node = diagnosis.shortest(now - attempt.arrived);
        return takeLost(setbacks, attempt, node, EARLIER_ROUNDS * node.shortage(now - attempt.arrived), left - trip);
    }

    /** Takes the time for which a blocking disk held back the messages of the node, or of the one that it waited for. */
    private long takeHeld(AttemptTrace attempt, Setbacks setbacks, long left, long now) {
        long within = now - attempt.arrived;
        NodeWaits node = nodes.get(attempt.node);
        int from = attempt.last.from();
        boolean fromPeer = from >= 0 && from < nodes.size();
        if (fromPeer && nodes.get(from).held(within) > node.held(within)) {
            node = nodes.get(from);
        }
        long held = node.held(within);
        long trip = held > 0 && fromPeer ? network.roundTrip(attempt.node, from) : 0;
        if (held == 0 || left <= trip || (held <= trip && left <= (1 + EARLIER_ROUNDS) * trip)) {
            return 0;
        }
        return takeDisk(setbacks, attempt, node, (1 + EARLIER_ROUNDS) * held, left - trip);
    }

    /** Takes the part of a wait for other nodes that is longer than the network can explain. */
    private long takeUnexplained(AttemptTrace attempt, Setbacks setbacks, long left) {
        if (left <= Diagnosis.STALLED_AFTER * network.longestRoundTrip(attempt.node)) {
            return 0;
        }
        double factor = slow.network.factor(Slowdowns.EVERYWHERE, attempt.arrived, attempt.answered);
        double explained = Diagnosis.STALLED_AFTER * factor * network.slowestRound();
        return explained < left ? take(setbacks, diagnosis.stalled(attempt), left - (long) explained, left) : 0;
    }

    private long takeProcessor(Setbacks setbacks, AttemptTrace attempt, NodeWaits node, long nanos, long left) {
        long taken = Math.min(nanos, left);
        if (taken == 0) {
            return 0;
        }
        note(PROCESSOR, node, taken);
        long slowed = slow.processors.blameQueue(node, taken, attempt.arrived, attempt.answered);
        setbacks.add(OperationCause.SLOW_PROCESSOR, slowed);
        setbacks.add(OperationCause.PROCESSOR, taken - slowed);
        return taken;
    }

    private long takeDisk(Setbacks setbacks, AttemptTrace attempt, NodeWaits node, long nanos, long left) {
        long taken = Math.min(nanos, left);
        if (taken == 0) {
            return 0;
        }
        note(DISK, node, taken);
        long slowed = slow.disks.blame(node.node(), taken, attempt.arrived, attempt.answered);
        setbacks.add(OperationCause.SLOW_DISK, slowed);
        setbacks.add(OperationCause.DISK, taken - slowed);
        return taken;
    }

    /** Adds the time of messages that were sent between two moments. */
    private void addNetwork(Setbacks setbacks, OperationCause cause, long nanos, long from, long until) {
        long slowed = slow.network.blame(Slowdowns.EVERYWHERE, nanos, from, until);
        setbacks.add(OperationCause.SLOW_NETWORK, slowed);
        setbacks.add(cause, nanos - slowed);
    }

    /** Takes time that a node has lost in its container. */
    private long takeLost(Setbacks setbacks, AttemptTrace attempt, NodeWaits node, long nanos, long left) {
        long taken = Math.min(nanos, left);
        if (taken > 0) {
            note(PROCESSOR, node, taken);
            long throttled = (long) (taken * node.throttledShare());
            setbacks.add(OperationCause.THROTTLED, throttled);
            long slowed = slow.ofCoreWait(node, taken - throttled, attempt.arrived, attempt.answered);
            setbacks.add(OperationCause.SLOW_PROCESSOR, slowed);
            setbacks.add(OperationCause.CORES_SHARED, taken - throttled - slowed);
        }
        return taken;
    }

    private static long take(Setbacks setbacks, OperationCause cause, long nanos, long left) {
        long taken = Math.min(nanos, left);
        setbacks.add(cause, taken);
        return taken;
    }
}
