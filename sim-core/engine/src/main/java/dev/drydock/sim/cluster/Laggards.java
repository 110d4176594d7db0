package dev.drydock.sim.cluster;

import dev.drydock.protocol.Administration;
import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.course.CauseCounter;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;

/** Finds followers whose lag is a cause: those in a snapshot loop, and the target of a leadership transfer. */
final class Laggards {
    /** A transfer to a node that is up to date has ended the leader's term within this many round trips and writes. */
    private static final int ROUNDS = 4;

    private final Cluster<?, ?> cluster;
    private final GroupCondition condition;
    private final Window window;
    private final CauseCounter loops = new CauseCounter(Fate.HAPPENED);

    /** By node: when it last received a snapshot, and how far the group had applied the log then. */
    private final long[] receivedAt;

    private final long[] goal;

    /** The target of the operator's transfer; -1 if there is none. */
    private int target = -1;

    private int leader;
    private long askedAt;

    Laggards(Cluster<?, ?> cluster, GroupCondition condition, Window window) {
        this.cluster = cluster;
        this.condition = condition;
        this.window = window;
        this.receivedAt = new long[cluster.nodes.size()];
        this.goal = new long[cluster.nodes.size()];
        cluster.replicas.beforeReceived(this::receives);
        condition.targetLagsIf(this::targetLags);
    }

    private void receives(int node) {
        long now = cluster.simulation.now();
        if (now >= window.warmupNanos()
                && now <= window.endNanos()
                && condition.hasLeaders()
                && cluster.replicas.applied(node) < goal[node]
                && condition.absent(node, receivedAt[node], now) == 0) {
            loops.count(0, now);
        }
        receivedAt[node] = now;
        goal[node] = cluster.replicas.highest();
    }

    /** Notes a request of the operator, and the leader at that time. */
    void asked(Administration command, int present) {
        target = command instanceof Administration.TransferLeadership transfer && present >= 0
                ? transfer.to().map(node -> node.number() - 1).orElse(-1)
                : -1;
        leader = present;
        askedAt = cluster.simulation.now();
    }

    private boolean targetLags() {
        if (target < 0) {
            return false;
        }
        long usual = ROUNDS
                * (cluster.network.longestRoundTrip(leader)
                        + cluster.nodes.get(leader).disk().meanNanos());
        // A node can have applied entries that its disk has yet to write.
        return condition.leads(leader)
                && condition.hasQuorum(target)
                && (cluster.replicas.applied(target) < cluster.replicas.highest()
                        || cluster.nodes.get(target).waits().unwritten() > usual)
                && cluster.simulation.now() - askedAt > usual;
    }

    /** Adds the snapshots that were part of a loop, with the option that cures it. */
    void record(String key, Recording recording) {
        loops.record(
                new Population("", "snapshot"),
                Measures.SNAPSHOTS_SENT,
                0,
                any -> Cause.of(GroupKind.SNAPSHOT_LOOP.of().keyed(key)),
                recording);
    }
}
