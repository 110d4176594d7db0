package dev.drydock.record.course;

import dev.drydock.record.FaultBand;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * When the operations of each shard began, and which of them were lost to overload. That shows a collapse, in which
 * giving up keeps the backlog from growing, and tells a retry storm from too much load.
 */
public final class LoadCourse {
    private static final int PARTS = 64;

    /** A shard has collapsed if it loses this share of its operations, and at least {@link #SEVERAL}. */
    private static final double NEARLY_ALL = 0.9;

    private static final int SEVERAL = 10;

    /** A load above this share of the capacity queues even without resends. */
    private static final double USABLE = 0.9;

    private final long part;

    /** By part of the load, in which the operations began. Losses are those to overload, after the warm-up. */
    private final long[] begun = new long[PARTS];

    private final long[] lost = new long[PARTS];
    private final long[] resendsOfLost = new long[PARTS];

    /** By shard. Late operations are the measured ones of the last quarter. */
    private final long[] ofShard;

    private final long[] late;
    private final long[] lateLost;
    private final long[] lateOverloaded;
    private final long lateFrom;

    /** The time that late operations spent on overload, minus their other time. */
    private double queueingLead;

    private Predicate<OperationCause> isOverload = OperationCause::isOverload;

    LoadCourse(Window window, int shards) {
        part = window.endNanos() / PARTS + 1;
        lateFrom = Math.max(window.warmupNanos(), window.endNanos() / 4 * 3);
        ofShard = new long[shards];
        late = new long[shards];
        lateLost = new long[shards];
        lateOverloaded = new long[shards];
    }

    /** Sets which losses and waits count as overload, for a run that cannot see the queues of its nodes. */
    public void countAsOverload(Predicate<OperationCause> test) {
        isOverload = test;
    }

    /** Counts an operation that begins. */
    public void begins(int shard, long now) {
        begun[partOf(now)]++;
        ofShard[shard]++;
        late[shard] += now >= lateFrom ? 1 : 0;
    }

    void lost(int shard, long began, OperationCause cause, int resends) {
        lateLost[shard] += began >= lateFrom ? 1 : 0;
        if (isOverload.test(cause)) {
            lateOverloaded[shard] += began >= lateFrom ? 1 : 0;
            lost[partOf(began)]++;
            resendsOfLost[partOf(began)] += resends;
        }
    }

    void spent(long began, OperationCause cause, double nanos) {
        if (began >= lateFrom) {
            queueingLead += isOverload.test(cause) ? nanos : -nanos;
        }
    }

    /** Returns true if the operations of the last quarter of the load spent most of their time at CPUs, disks, links or a full window. */
    public boolean endsQueueing() {
        return queueingLead > 0;
    }

    /** Returns true if the losses began with a passing fault, and a usable load could still be working off its backlog at the end. */
    private boolean mayExplainCollapse(FaultBand fault) {
        int first = partOf(fault.fromNanos());
        double drained = (double) fault.fromNanos() + (double) (fault.untilNanos() - fault.fromNanos()) / (1 - USABLE);
        return partOf(fault.untilNanos()) >= PARTS / 2
                && drained >= (double) (PARTS * part)
                && 2 * lostShare(Math.max(0, first - PARTS / 8), first) < lostShare(PARTS / 4 * 3, PARTS);
    }

    private double lostShare(int from, int until) {
        return IntStream.range(from, until).mapToLong(at -> lost[at]).sum()
                / (double) Math.max(
                        1,
                        IntStream.range(from, until).mapToLong(at -> begun[at]).sum());
    }

    private int partOf(long time) {
        return (int) Math.min(PARTS - 1, time / part);
    }

    /** Returns each shard's share of the operations. */
    public double[] shares() {
        double all = (double) Math.max(1, Arrays.stream(ofShard).sum());
        return Arrays.stream(ofShard).mapToDouble(count -> count / all).toArray();
    }

    /** Returns true if any measured operation was lost to overload although it was resent. */
    public boolean hasFutileResends() {
        return Arrays.stream(resendsOfLost).sum() > 0;
    }

    /** Returns true if a shard lost nearly all operations of the last quarter of the load, most of them to overload, and no passing fault explains that. */
    public boolean endsCollapsed(List<FaultBand> faults, long end) {
        return IntStream.range(0, late.length)
                        .anyMatch(shard -> endsFailing(shard) && 2 * lateOverloaded[shard] > lateLost[shard])
                && faults.stream().noneMatch(fault -> fault.untilNanos() < end && mayExplainCollapse(fault));
    }

    /** Returns true if this shard lost nearly all of them, for whatever reason. */
    public boolean endsFailing(int shard) {
        return lateLost[shard] >= Math.max(SEVERAL, NEARLY_ALL * late[shard]);
    }

    /**
     * Returns true if most losses to overload fell in times when first attempts alone would have left no queue, and the
     * resends were enough to fill one.
     *
     * @param cost the time that an operation takes of the busiest resource, in nanoseconds
     * @param calmSince earlier losses may be due to a fault
     */
    public boolean isStorm(double cost, long calmSince) {
        double backlog = 0;
        long inStorm = 0;
        for (int at = 0; at < PARTS; at++) {
            double work = begun[at] * cost;
            backlog = Math.max(0, backlog + work - USABLE * part);
            boolean filled = work * (lost[at] + resendsOfLost[at]) >= (double) part * lost[at];
            inStorm += backlog == 0 && filled && at * part >= calmSince ? lost[at] : 0;
        }
        return inStorm >= SEVERAL && 2 * inStorm > Arrays.stream(lost).sum();
    }
}
