package dev.drydock.live.load;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopWorld;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.protocol.balance.Randomness;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;

/**
 * The thread of a load generator with its clock and connections. Measures how late the generator starts its operations.
 */
final class LoadLoop implements World, AutoCloseable {
    private static final HttpLimits ANSWERS = new HttpLimits(1, 1, 8_192, 2 << 20, 1);
    private static final int SIGNIFICANT_DIGITS = 3;

    private final Loop loop;
    private final Histogram lateness = new Histogram(SIGNIFICANT_DIGITS);
    private final World streams;
    final Connections connections;
    final ClientMetrics metrics = new ClientMetrics();
    private long start;
    private boolean ended;

    /**
     * @param seed for random numbers
     */
    LoadLoop(LoadBounds bounds, long seed) {
        this(new Loop("load", InternalErrors::report), bounds, seed);
    }

    /** Shares the thread of a server. */
    LoadLoop(Loop loop, LoadBounds bounds, long seed) {
        this.loop = loop;
        streams = new LoopWorld(loop, seed);
        connections = new Connections(loop, bounds.connections(), ANSWERS);
    }

    /** Returns the loop itself, for clients that have their own sockets. */
    Loop sockets() {
        return loop;
    }

    /** Sets the start of the run, by {@link System#nanoTime}. */
    void start(long at) {
        start = at;
    }

    /** Nanoseconds since the start of the run. */
    @Override
    public long now() {
        return System.nanoTime() - start;
    }

    /** Converts a time since the start of the run to {@link System#nanoTime}. */
    long machineTime(long sinceStart) {
        return start + sinceStart;
    }

    /**
     * Runs an action on the loop at a time since the start of the run, as precisely as possible, unless the load has
     * ended by then.
     */
    void at(long sinceStart, Runnable what) {
        loop.timer(() -> {
                    if (!ended) {
                        what.run();
                    }
                })
                .at(start + sinceStart);
    }

    /** Ends the load, from another thread. Returns the time by {@link System#nanoTime}. */
    long end() {
        return call(() -> {
            ended = true;
            return System.nanoTime();
        });
    }

    /** Returns true if nothing more may begin. On the loop. */
    boolean hasEnded() {
        return ended;
    }

    /** Runs an action on the loop soon. */
    void soon(Runnable what) {
        loop.execute(what);
    }

    @Override
    public Timer timer(Runnable what) {
        return loop.timer(what);
    }

    @Override
    public Randomness stream(String name) {
        return streams.stream(name);
    }

    /** Records how late something was started. */
    void begun(long intended, long began) {
        lateness.recordValue(Math.max(0, began - intended));
    }

    /** Returns how late things were started, in nanoseconds. On the loop. */
    Histogram lateness() {
        return lateness;
    }

    /** Runs an action on the loop, from another thread, and returns its result. */
    <T> T call(Callable<T> what) {
        return loop.call(what);
    }

    @Override
    public void close() {
        loop.close();
    }
}
