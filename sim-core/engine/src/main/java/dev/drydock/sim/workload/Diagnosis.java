package dev.drydock.sim.workload;

import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.OperationWords.Detail;
import dev.drydock.record.course.Setbacks;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.NodeWaits;
import java.util.ArrayList;
import java.util.List;

/** Looks into the nodes and the network to find out what an attempt waits for. */
public final class Diagnosis {
    /** An attempt that is this many round trips old has waited for messages that were sent again. */
    private static final int ROUND_TRIPS = 4;

    /** One that is this many round trips and writes old is not merely slow. */
    private static final int STALLED_AFTER = 20;

    final OperationCauses causes;

    private final Network network;
    private final List<NodeWaits> nodes = new ArrayList<>();
    private final List<Setbacks> unused = new ArrayList<>();

    /** In a protocol without leaders: after how long a node finishes the commands of another. */
    private final long recoveryNanos;

    /** Creates a diagnosis without nodes. */
    public Diagnosis(OperationCauses causes, Network network, Tuning tuning) {
        this.causes = causes;
        this.network = network;
        this.recoveryNanos = tuning.timeout().map(TimeRange::minNanos).orElse(Long.MAX_VALUE);
    }

    /** Adds the next node. */
    public void add(NodeWaits node) {
        nodes.add(node);
    }

    Setbacks borrow(long began) {
        Setbacks setbacks = unused.isEmpty() ? new Setbacks(causes) : unused.removeLast();
        setbacks.begin(began);
        return setbacks;
    }

    void release(Setbacks setbacks) {
        unused.add(setbacks);
    }

    /** Returns why a message between a client and a node was lost. */
    OperationCause loss(int site, int node) {
        return node >= 0 && (network.isCut(site, node) || network.isCut(node, site))
                ? OperationCause.NODE_CUT_OFF
                : OperationCause.MESSAGE_LOST;
    }

    /** Returns what took most of the time until a node turned an attempt away, if that was not the way there and back. */
    OperationCause ofRefusal(AttemptTrace attempt) {
        return attempt.handled >= 0 && 2 * attempt.queued > causes.timeoutNanos() ? OperationCause.PROCESSOR : null;
    }

    /** Returns why a working node has not answered an attempt yet. */
    OperationCause ofSilence(AttemptTrace attempt, long now) {
        NodeWaits node = nodes.get(attempt.node);
        long age = now - attempt.sent;
        long processor = attempt.handled < 0 ? node.backlog() : attempt.queued + node.backlog();
        long disk = node.unwritten();
        long link = network.backlog(attempt.node);
        if (attempt.handled >= 0 && attempt.answered < 0) {
            processor = Math.max(processor, ofMajority(attempt.node, true));
            disk = Math.max(disk, ofMajority(attempt.node, false));
        } else {
            disk = attempt.answered < 0 ? 0 : attempt.last.disk();
        }
        long most = Math.max(link, Math.max(processor, disk));
        if (3 * most > age) {
            return most == processor
                    ? OperationCause.PROCESSOR
                    : most == disk ? OperationCause.DISK : OperationCause.BANDWIDTH;
        } else if (!attempt.waitsAt(attempt.node)) {
            return OperationCause.SHORT_TIMEOUT;
        }
        OperationCause among = amongNodes(attempt.node, now - attempt.handled, now);
        if (among != OperationCause.REPLICATION) {
            return among;
        } else if (now - attempt.handled
                <= STALLED_AFTER * (network.longestRoundTrip(attempt.node) + node.meanWrite())) {
            return OperationCause.SHORT_TIMEOUT;
        } else if (causes.condition().lacksPeer(attempt.sent)) {
            causes.condition()
                    .words()
                    .detail(
                            OperationCause.STALLED,
                            new Detail("it may need the nodes that were missing (faults)", "faults"));
        }
        return OperationCause.STALLED;
    }

    /** Returns the wait for the processor or the disk within which enough other nodes work to make a majority. */
    private long ofMajority(int asked, boolean processor) {
        GroupCondition condition = causes.condition();
        long[] waits = nodes.stream()
                .filter(node -> node.node() != asked && condition.hasQuorum(node.node()))
                .mapToLong(node -> processor ? node.backlog() : node.unwritten())
                .sorted()
                .toArray();
        return waits.length == 0 ? 0 : waits[Math.min(waits.length, Math.max(1, nodes.size() / 2)) - 1];
    }

    /** Returns why a node has waited for the messages of others for this long. */
    private OperationCause amongNodes(int node, long nanos, long now) {
        if (nanos >= recoveryNanos
                && !causes.condition().hasLeaders()
                && causes.condition().lacksPeer(now - nanos)) {
            return OperationCause.RECOVERY;
        }
        return network.losesMessages() && nanos > ROUND_TRIPS * network.longestRoundTrip(node)
                ? OperationCause.PEER_LOSS
                : OperationCause.REPLICATION;
    }

    /**
     * Splits the time of an attempt whose answer arrives now. It follows the answer back to the write or the message that
     * the node waited for last, and that message back to the waits of its sender. The rest is replication.
     */
    void split(AttemptTrace attempt, Setbacks setbacks, long now) {
        GroupCondition condition = causes.condition();
        setbacks.add(OperationCause.CLIENT_NETWORK, setbacks.skip(attempt.arrived));
        long inside = attempt.answered - attempt.arrived;
        long left = setbacks.answered(attempt.answered);
        long absent = condition.absent(attempt.node, attempt.arrived, attempt.answered);
        if (absent > inside - left && absent < inside + (attempt.handled > attempt.arrived ? 1 : 0)) {
            left -= take(setbacks, condition.absence(attempt.node), absent - (inside - left), left);
        }
        left -= take(setbacks, OperationCause.PROCESSOR, attempt.queued, left);
        NodeWaits.Wait last = attempt.last;
        left -= take(setbacks, OperationCause.DISK, last.disk(), left);
        if (last.from() >= 0 && last.from() < nodes.size() && left > 0) {
            left -= take(setbacks, OperationCause.PROCESSOR, last.processor(), left);
            NodeWaits.Wait peer = nodes.get(last.from()).before(last.message());
            if (peer != null) {
                left -= take(setbacks, OperationCause.DISK, peer.disk(), left);
                left -= take(setbacks, OperationCause.PROCESSOR, peer.processor(), left);
            }
        }
        setbacks.add(amongNodes(attempt.node, left, attempt.answered), left);
        long back = setbacks.skip(now);
        setbacks.add(
                OperationCause.CLIENT_NETWORK, back - take(setbacks, OperationCause.PROCESSOR, attempt.blocked, back));
    }

    private static long take(Setbacks setbacks, OperationCause cause, long nanos, long left) {
        long taken = Math.min(nanos, left);
        setbacks.add(cause, taken);
        return taken;
    }
}
