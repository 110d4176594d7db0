package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.ResourceSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Keeps the watchdogs of a run's processes quiet, notices those that have died, and samples their resource usage and counters.
 *
 * Counters are read every two seconds, and also when a role changes and before faults: the number of messages sent
 * without a leader is the difference between two readings, at moments that are not known beforehand. Reading more often
 * would take processor time from the measured processes.
 */
final class ProcessWatch implements AutoCloseable {
    private static final long BEAT_MILLIS = 2_000;
    private static final long SAMPLE_MILLIS = 1_000;

    /**
     * Timings cost a node milliseconds each. They are read before every kill and at the end, so these readings only stand
     * in for one that fails.
     */
    private static final int BEATS_PER_TIMINGS = 5;

    private final Processes processes;
    private final CounterLog counting;
    private final Consumer<Sample> listener;
    private final Thread beating;
    private final Thread sampling;
    private volatile boolean closed;
    private final Set<String> sampled = ConcurrentHashMap.newKeySet();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final List<Sample> samples = new ArrayList<>();
    private int beats;

    /** Resources that one process had used. */
    record Sample(String process, ResourceSample used) {}

    /** @param listener receives each sample when it has been taken, on any thread */
    ProcessWatch(Processes processes, CounterLog counting, Consumer<Sample> listener) {
        this.listener = listener;
        this.processes = processes;
        this.counting = counting;
        beating = every(BEAT_MILLIS, this::beat);
        sampling = every(SAMPLE_MILLIS, this::sample);
    }

    /** Reads the counters now instead of at the next interval. */
    void readCountersNow() {
        LockSupport.unpark(beating);
    }

    /**
     * Reads the counters of each process, which also resets its watchdog. A process that does not answer delays no
     * other.
     */
    private void beat() {
        boolean timings = beats++ % BEATS_PER_TIMINGS == 0;
        for (String name : processes.names()) {
            if (asked.add(name)) {
                processes.beside(() -> {
                    if (!counting.read(name, timings)) {
                        checkAlive(name);
                        processes.programs().keepAlive(name);
                    }
                    asked.remove(name);
                });
            }
        }
    }

    private void checkAlive(String name) {
        try {
            processes.health().checkAlive(name);
        } catch (FleetException e) {
            // The engine did not answer; the next beat asks again, and so does the end of the run.
        }
    }

    private void sample() {
        for (String name : processes.names()) {
            if (processes.isUp(name) && sampled.add(name)) {
                processes.beside(() -> {
                    sample(name);
                    sampled.remove(name);
                });
            }
        }
    }

    private void sample(String name) {
        try {
            Sample sample = new Sample(name, processes.container(name).sample());
            listener.accept(sample);
            synchronized (samples) {
                samples.add(sample);
            }
        } catch (FleetException e) {
            // The process was killed in the meantime.
        }
    }

    /** Returns all samples. */
    List<Sample> samples() {
        synchronized (samples) {
            return List.copyOf(samples);
        }
    }

    private Thread every(long millis, Runnable what) {
        return Thread.ofPlatform().daemon().name("watch").start(() -> {
            while (!closed) {
                what.run();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(beating);
        LockSupport.unpark(sampling);
    }
}
