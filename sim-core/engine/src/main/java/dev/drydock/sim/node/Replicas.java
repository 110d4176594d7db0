package dev.drydock.sim.node;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Note;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.TimelineEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/** Follows the nodes of a group: how far each has applied the log, their snapshots, and whether one has lost writes. */
public final class Replicas {
    /** The note of a node that went down with a lying disk. */
    public static final Note LOST_WRITES = new Note.Remark(TimelineEvent.Mark.LOST_WRITES.text());

    /** The highest index that each node has applied. A restart keeps it, because the node still has those entries. */
    private final long[] applied;
    /** The same with the entries that still wait for the processor. */
    private final long[] reached;

    /** The last index in each snapshot, by the hash of its bytes: a node that restores one does not report it. */
    private final Map<Integer, Long> snapshots = new TreeMap<>();

    private long highest;
    private long largestLag;
    private long taken;
    private long sent;
    private boolean forgotten;
    private IntPredicate watched = node -> true;
    private IntConsumer beforeReceived = node -> {};

    /** Starts with this number of nodes, which have applied nothing. */
    public Replicas(int nodes) {
        applied = new long[nodes];
        reached = new long[nodes];
    }

    /** Counts the lag of a node, by its index, only while this holds. */
    public void watch(IntPredicate isMemberAndUp) {
        watched = isMemberAndUp;
    }

    /** Notes how far all nodes are behind, before one goes down or stops being a member. */
    public void noteLags() {
        for (int node = 0; node < applied.length; node++) {
            noteLag(node);
        }
    }

    private void noteLag(int node) {
        if (highest - applied[node] > largestLag && watched.test(node)) {
            largestLag = highest - applied[node];
        }
    }

    void reaches(int node, long index) {
        reached[node] = Math.max(reached[node], index);
    }

    void applies(int node, long index) {
        if (index > applied[node]) {
            // A node is furthest behind just before it advances.
            noteLag(node);
            applied[node] = index;
            reaches(node, index);
            highest = Math.max(highest, index);
        }
    }

    void takes(int node, Bytes snapshot) {
        taken++;
        snapshots.put(snapshot.hashCode(), reached[node]);
    }

    void restores(int node, Bytes snapshot, boolean received) {
        if (received) {
            sent++;
            beforeReceived.accept(node);
        }
        if (received || applied[node] == reached[node]) {
            applies(node, lastIndexOf(snapshot));
        }
    }

    long lastIndexOf(Bytes snapshot) {
        return snapshots.getOrDefault(snapshot.hashCode(), 0L);
    }

    void forgets(int node) {
        forgotten = true;
        applied[node] = 0;
        reached[node] = 0;
    }

    /** Sets what is given a node before it restores the snapshot of another. */
    public void beforeReceived(IntConsumer listener) {
        beforeReceived = listener;
    }

    /** Returns the highest index that a node has applied, or has queued to apply. */
    public long applied(int node) {
        return reached[node];
    }

    /** Returns the highest index that any node has applied. */
    public long highest() {
        return highest;
    }

    /** True once a disk has lost writes that it had confirmed, which voids what protocols assume. */
    public boolean hasForgotten() {
        return forgotten;
    }

    /** Marks the end of the warm-up. */
    public void markWarmup() {
        largestLag = 0;
        taken = 0;
        sent = 0;
    }

    /**
     * Adds the measures; none of snapshots if no node ever took one.
     *
     * @param led whether the group had a leader; without one, nodes may number their entries differently
     * @param follows whether a node, by its index, is a member that is up
     */
    public void measure(boolean led, IntPredicate follows, Map<String, Double> measures) {
        long lag = -1;
        for (int node = 0; node < applied.length; node++) {
            lag = follows.test(node) ? Math.max(lag, highest - applied[node]) : lag;
        }
        if (led && highest > 0) {
            measures.put(Measures.FOLLOWER_LAG, (double) Math.max(largestLag, lag));
            if (lag >= 0) {
                measures.put(Measures.FOLLOWER_LAG_AT_END, (double) lag);
            }
        }
        if (!snapshots.isEmpty()) {
            measures.put(Measures.SNAPSHOTS_TAKEN, (double) taken);
            measures.put(Measures.SNAPSHOTS_SENT, (double) sent);
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Replication",
                Measure.count(
                                Measures.FOLLOWER_LAG,
                                "Follower lag, largest",
                                "Most log entries that some node had applied and a running or paused member had not. Only in simulations in which a leader was elected and an entry applied.")
                        .phrased("largest follower lag"),
                Measure.count(
                                Measures.FOLLOWER_LAG_AT_END,
                                "Follower lag at the end",
                                "Log entries by which the slowest running or paused member was behind when the load ended.")
                        .phrased("lag of the slowest follower at the end"),
                Measure.count(
                                Measures.SNAPSHOTS_TAKEN,
                                "Snapshots taken",
                                "Number of snapshots that all nodes took. Only in simulations in which a node took"
                                        + " one, if only during the warm-up.")
                        .phrased("number of snapshots taken"),
                Measure.count(
                                Measures.SNAPSHOTS_SENT,
                                "Snapshots sent",
                                "Number of snapshots that a node received from another and restored; transfers that"
                                        + " did not finish are not counted.")
                        .phrased("number of snapshots sent"));
    }
}
