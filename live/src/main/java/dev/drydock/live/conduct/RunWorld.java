package dev.drydock.live.conduct;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.Randomness;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * The {@link World} of a live run: time 0 is when the run begins. Timers fire one after the other on the thread that
 * calls {@link #runUntil}; one that is due while another action runs fires right after it.
 */
final class RunWorld implements World {
    private static final long LONGEST_WAIT = TimeUnit.MILLISECONDS.toNanos(200);
    /** Timers for the same time differ by less, although the clock runs while they are set. */
    private static final long INSTANT = TimeUnit.MILLISECONDS.toNanos(1);

    private final long startNanos;
    private final Function<String, ? extends Randomness> streams;
    private final TreeSet<Planned> armed = new TreeSet<>();
    private final Queue<Runnable> submitted = new ConcurrentLinkedQueue<>();
    private volatile Thread runner;
    private long settings;
    private volatile long instant;
    private long instants;
    private long lastDue = -INSTANT;

    /**
     * Creates the world of a run that may begin later.
     *
     * @param startNanos when it begins, by {@link System#nanoTime}
     * @param streams random streams by name
     */
    RunWorld(long startNanos, Function<String, ? extends Randomness> streams) {
        this.startNanos = startNanos;
        this.streams = streams;
    }

    private final class Planned implements Timer, Comparable<Planned> {
        private final Runnable action;
        private long due;
        private long setting;

        Planned(Runnable action) {
            this.action = action;
        }

        @Override
        public void arm(long delayNanos) {
            armAt(now() + delayNanos);
        }

        void armAt(long time) {
            cancel();
            due = time;
            setting = ++settings;
            armed.add(this);
        }

        @Override
        public void cancel() {
            armed.remove(this);
        }

        @Override
        public boolean isArmed() {
            return armed.contains(this);
        }

        @Override
        public int compareTo(Planned other) {
            return due != other.due ? Long.compare(due, other.due) : Long.compare(setting, other.setting);
        }
    }

    /** Nanoseconds since the beginning of the run; 0 before it, and until timers run, so that a late start does not move them. */
    @Override
    public long now() {
        return runner == null ? 0 : Math.max(0, System.nanoTime() - startNanos);
    }

    @Override
    public Timer timer(Runnable action) {
        return new Planned(action);
    }

    /** Keeps the time exact, although the clock runs, and also if it has passed. */
    @Override
    public void armAt(Timer timer, long time) {
        ((Planned) timer).armAt(time);
    }

    @Override
    public Randomness stream(String name) {
        return streams.apply(name);
    }

    /** Returns a number that the timers for one instant share, from 1, while one of them runs; otherwise 0. Thread-safe. */
    long instant() {
        return instant;
    }

    private void fire(Planned timer) {
        if (Math.abs(timer.due - lastDue) >= INSTANT) {
            instants++;
        }
        lastDue = timer.due;
        instant = instants;
        try {
            timer.action.run();
        } finally {
            instant = 0;
        }
    }

    /** Runs an action soon, on the thread that calls {@link #runUntil}. Thread-safe. */
    void execute(Runnable action) {
        submitted.add(action);
        LockSupport.unpark(runner);
    }

    /** Waits until this time, and runs everything that is due before it. */
    void runUntil(long end) throws InterruptedException {
        runner = Thread.currentThread();
        while (true) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (!submitted.isEmpty()) {
                submitted.remove().run();
                continue;
            }
            long until = armed.isEmpty() ? end : Math.min(armed.first().due, end);
            long left = until - (System.nanoTime() - startNanos);
            if (left > 0) {
                LockSupport.parkNanos(Math.min(left, LONGEST_WAIT));
            } else if (until < end) {
                fire(armed.pollFirst());
            } else {
                return;
            }
        }
    }
}
