package dev.drydock.sim.service.cause;

import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;

/** When the losses of one cause happened: all of them at first, and later an evenly spaced sample. */
public final class LossTimes {
    private static final int MOST = 256;
    private static final long[] NONE = {};

    /** Pairs of the arrival and the loss; null if nothing will ask for them. */
    private long[] times;

    private int size;
    private long gap = 1;
    private long untilSample = 1;

    /** Creates the times for a service. They are kept only if it calls others, and so may wait for the group. */
    public LossTimes(ServiceSpec of) {
        times = of.calls().calls().isEmpty() ? null : NONE;
    }

    /** Adds something that arrived at this time, and is lost now. */
    public void add(long arrived, long now) {
        add(arrived, now, 1);
    }

    /** Adds something that counts this many times, such as a wait for each of its microseconds. */
    public void add(long arrived, long now, long weight) {
        untilSample -= weight;
        while (times != null && untilSample <= 0) {
            sample(arrived, now);
        }
    }

    private void sample(long arrived, long now) {
        if (size == MOST) {
            size /= 2;
            gap *= 2;
            for (int i = 1; i < size; i++) {
                times[2 * i] = times[4 * i];
                times[2 * i + 1] = times[4 * i + 1];
            }
        } else if (2 * size == times.length) {
            times = Arrays.copyOf(times, Math.max(8, 4 * size));
        }
        times[2 * size] = arrived;
        times[2 * size + 1] = now;
        size++;
        untilSample += gap;
    }

    int size() {
        return size;
    }

    long arrived(int index) {
        return times[2 * index];
    }

    long lost(int index) {
        return times[2 * index + 1];
    }
}
