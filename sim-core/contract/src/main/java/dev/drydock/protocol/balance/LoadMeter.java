package dev.drydock.protocol.balance;

import java.util.Arrays;
import org.apache.commons.math3.util.FastMath;

/**
 * Measures the load that a server reports to balancers. Rates are sums over the past whose terms decay exponentially
 * with age. The latency is the median of recent answers to requests that arrived when the server held about as many as
 * it does now. An answer counts for one window of the averages, so that a server that has drained is not considered
 * slow for ever (Wydrowski, Kleinberg, Rumble and Archer: "Load is not what you should balance: introducing Prequal",
 * NSDI 2024, section 4.1).
 */
public final class LoadMeter {
    /** A power of two. */
    private static final int SAMPLES = 64;
    /** Minimum number of samples for a median, if that many exist. */
    private static final int ENOUGH = 8;

    private final int cores;
    private final double window;
    private final int[] held = new int[SAMPLES];
    private final long[] latency = new long[SAMPLES];
    private final long[] answered = new long[SAMPLES];
    private final long[] chosen = new long[SAMPLES];
    private int count;
    private int next;
    private long noted;
    private double busyArea;
    /** Decaying sums: busy time of cores, answers, errors, and the elapsed time by which the others are divided. */
    private double busy;

    private double answers;
    private double errors;
    private double time;

    /**
     * Creates the meter of a server that has not served any request yet.
     *
     * @param windowNanos the time constant of the decaying averages
     */
    public LoadMeter(int cores, long windowNanos, long now) {
        this.cores = cores;
        this.window = windowNanos;
        this.noted = now;
    }

    /**
     * Records the answer to a request.
     *
     * @param beside number of requests at the server when this one had arrived, including it
     * @param arrived its time of arrival
     * @param area the integral of the number of busy cores over time up to now, in core-nanoseconds
     */
    public void answers(int beside, long arrived, Ended ended, double area, long now) {
        note(area, now);
        if (ended == Ended.OK || ended == Ended.FAILED) {
            answers++;
        }
        if (ended == Ended.OK) {
            held[next] = beside;
            latency[next] = now - arrived;
            answered[next] = now;
            next = (next + 1) % SAMPLES;
            count = Math.min(SAMPLES, count + 1);
        }
        if (ended == Ended.FAILED) {
            errors++;
        }
    }

    /**
     * Returns the current load report.
     *
     * @param requests number of requests at the server
     * @param area as for {@link #answers}
     */
    public Load load(int requests, double area, long now) {
        note(area, now);
        int waiting = Math.max(0, requests - cores);
        double seconds = time / 1e9;
        return seconds == 0
                ? new Load(requests, 0, 0, 0, 0, waiting, 0)
                : new Load(
                        requests,
                        median(requests + 1, now),
                        Math.min(1, busy / cores / time),
                        answers / seconds,
                        errors / seconds,
                        waiting,
                        answers == 0 ? 0 : busy / answers);
    }

    /** Forgets the past, for a new process; the area is as for {@link #answers}. */
    public void restart(double area, long now) {
        busyArea = area;
        noted = now;
        count = 0;
        busy = 0;
        answers = 0;
        errors = 0;
        time = 0;
    }

    private void note(double area, long now) {
        if (now == noted) {
            return;
        }
        double span = now - noted;
        double kept = FastMath.exp(-span / window);
        // The mean weight of the time span, if the load was even.
        double fresh = window / span * (1 - kept);
        busy = busy * kept + (area - busyArea) * fresh;
        answers *= kept;
        errors *= kept;
        time = time * kept + span * fresh;
        busyArea = area;
        noted = now;
    }

    /** Removes samples that are too old; the ring holds them in order of age. */
    private void forget(long now) {
        long oldest = now - (long) window;
        while (count > 0 && answered[(next - count + SAMPLES) % SAMPLES] < oldest) {
            count--;
        }
    }

    /**
     * Returns the median latency of the samples whose number of requests is closest to {@code about}; 0 if there are
     * none.
     */
    private long median(int about, long now) {
        forget(now);
        if (count == 0) {
            return 0;
        }
        int taken = 0;
        int wanted = Math.min(ENOUGH, count);
        int apart = 0;
        while (taken < wanted) {
            int nextApart = Integer.MAX_VALUE;
            for (int age = 1; age <= count; age++) {
                int i = (next - age) & (SAMPLES - 1);
                int distance = Math.abs(held[i] - about);
                if (distance == apart) {
                    chosen[taken++] = latency[i];
                } else if (distance > apart) {
                    nextApart = Math.min(nextApart, distance);
                }
            }
            apart = nextApart;
        }
        Arrays.sort(chosen, 0, taken);
        return chosen[(taken - 1) / 2];
    }
}
