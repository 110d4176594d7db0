package dev.drydock.live.load;

import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/**
 * A load generator, which executes its script once. In an open loop operations arrive at the script's times; a client
 * of a closed loop thinks between the end of one operation and the beginning of the next. Public methods are
 * thread-safe, all others are for the loop.
 */
public abstract class Generator implements AutoCloseable {
    final LoadLoop loop;
    private final Longs arrivals;
    private final Longs thinks;
    private final long untilNanos;
    private boolean begun;
    /** Number of arrivals so far. */
    private int arrived;

    private long thought;

    /**
     * Creates a generator that is not started.
     *
     * @param arrivals of an open loop; empty for a closed one
     * @param thinks think times of a closed loop, repeated as needed
     * @param untilNanos when the last operation of a closed loop may begin
     */
    Generator(LoadBounds bounds, long seed, Longs arrivals, Longs thinks, long untilNanos) {
        this.loop = new LoadLoop(bounds, seed);
        this.arrivals = arrivals;
        this.thinks = thinks;
        this.untilNanos = untilNanos;
    }

    /** Starts the clients of a closed loop. */
    abstract void start();

    /** Begins the arrival with this index in the script. */
    abstract void arrive(int arrival);

    /** Returns result lines from this index on, all or the first of them; empty after the last. */
    abstract List<? extends ResultLine> lines(int from);

    /** Returns the metrics for Prometheus. */
    abstract MetricSnapshots metrics();

    /** Returns the first line of the result. */
    abstract ResultLine.Head head();

    /**
     * Begins the run.
     *
     * @param at start time by {@link System#nanoTime}; arrivals whose time has passed begin immediately
     * @throws IllegalArgumentException when it has already begun
     */
    public final void begin(long at) {
        loop.call(() -> {
            if (begun) {
                throw new IllegalArgumentException("the load has already begun");
            }
            begun = true;
            loop.start(at);
            start();
            plan();
            return null;
        });
    }

    /** Returns true if the run has begun. */
    final boolean hasBegun() {
        return begun;
    }

    /** Sets the timer for the next arrival. */
    private void plan() {
        if (arrived < arrivals.size()) {
            loop.at(arrivals.at(arrived), () -> {
                do {
                    arrive(arrived++);
                } while (arrived < arrivals.size() && arrivals.at(arrived) <= loop.now());
                plan();
            });
        }
    }

    /** Drops all further arrivals. */
    final void endArrivals() {
        arrived = arrivals.size();
    }

    /**
     * Schedules the next operation of a closed-loop client after its think time.
     *
     * @param then receives the time at which it has finished thinking, if that is before the end of the load
     */
    final void think(long from, LongConsumer then) {
        long until = from + (thinks.size() == 0 ? 0 : thinks.around(thought++));
        if (until < untilNanos) {
            loop.at(until, () -> then.accept(until));
        }
    }

    /**
     * Ends the load early: nothing more begins, and operations in progress continue.
     *
     * @return the end of the load, by {@link System#nanoTime}
     */
    public final long end() {
        return loop.end();
    }

    /** Forgets how late operations were started so far. */
    final void forgetLateness() {
        loop.soon(() -> loop.lateness().reset());
    }

    /** Returns the progress. */
    public abstract Progress progress();

    /** Returns the progress with these counts. */
    final Progress progress(long asked, long done, long failed, int outstanding, int waiting) {
        Histogram late = loop.lateness();
        boolean all = arrivals.size() == 0 ? loop.now() >= untilNanos : arrived == arrivals.size();
        return new Progress(
                asked,
                done,
                failed,
                outstanding,
                waiting,
                late.getValueAtPercentile(50),
                late.getValueAtPercentile(99),
                late.getMaxValue(),
                begun && all && waiting == 0 && outstanding == 0);
    }

    /**
     * Writes the outcome of everything that has begun, as lines of JSON that {@link LoadResults} reads.
     *
     * @throws IOException when they cannot be written
     */
    public final void result(OutputStream out) throws IOException {
        try (ResultWriter lines = new ResultWriter(out)) {
            lines.write(loop.call(this::head));
            LatencyTable latencies = new LatencyTable();
            List<? extends ResultLine> slice;
            int from = 0;
            do {
                int begin = from;
                slice = loop.call(() -> lines(begin));
                from += slice.size();
                for (ResultLine line : slice) {
                    lines.write(line);
                    latencies.add(line);
                }
            } while (!slice.isEmpty());
            for (ResultLine line : latencies.lines()) {
                lines.write(line);
            }
        }
    }

    /** Aborts everything in progress. */
    @Override
    public final void close() {
        loop.close();
    }

    /**
     * The progress of a generator.
     *
     * @param begun operations or requests begun
     * @param done answered
     * @param failed ended in any other way
     * @param outstanding in progress
     * @param waiting due, but waiting for a free slot
     * @param lateP50Nanos median delay of their beginning
     * @param lateP99Nanos 99th percentile of that delay
     * @param lateMaxNanos largest delay
     * @param over true if nothing more will begin and nothing is in progress
     */
    public record Progress(
            long begun,
            long done,
            long failed,
            long outstanding,
            long waiting,
            long lateP50Nanos,
            long lateP99Nanos,
            long lateMaxNanos,
            boolean over) {}
}
