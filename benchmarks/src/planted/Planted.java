package planted;

import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Benchmarks with a known slowdown, for benchmarks/src/main/sh/detection-rates.sh, which sets the two constants. */
@State(Scope.Thread)
public class Planted {
    /** Further work in every operation. */
    private static final int STEADY_PERCENT = 0;

    /** Further work that is saved up, and done in one operation of many. */
    private static final int RARE_PERCENT = 0;

    private static final int STEPS = 100;
    private static final int SIZE = 1024;

    /** Takes about ten turns of 20 ms. */
    private static final int PERIOD = 20_000;

    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final Map<Integer, Event> hashed = new HashMap<>();
    private final TreeMap<Integer, Event> sorted = new TreeMap<>();
    private final Integer[] keys = new Integer[SIZE];
    private long random = 1;
    private int operations;

    /** Mutable, so that a step allocates nothing, and only time can tell the builds apart. */
    private static final class Event implements Comparable<Event> {
        long time;

        @Override
        public int compareTo(Event other) {
            return Long.compare(time, other.time);
        }
    }

    @Setup
    public void fill() {
        for (int i = 0; i < SIZE; i++) {
            keys[i] = i;
            queue.add(new Event());
            hashed.put(keys[i], new Event());
            sorted.put(keys[i], new Event());
        }
    }

    @Benchmark
    public long queue() {
        return repeat(() -> {
            Event next = queue.remove();
            next.time += draw();
            queue.add(next);
            return next.time;
        });
    }

    @Benchmark
    public long maps() {
        return repeat(() -> hashed.get(keys[draw()]).time++ + sorted.get(keys[draw()]).time++);
    }

    private long repeat(LongSupplier step) {
        boolean rare = ++operations % PERIOD == 0;
        int steps = STEPS * (100 + STEADY_PERCENT + (rare ? RARE_PERCENT * PERIOD : 0)) / 100;
        long sum = 0;
        for (int i = 0; i < steps; i++) {
            sum += step.getAsLong();
        }
        return sum;
    }

    private int draw() {
        random = random * 6364136223846793005L + 1442695040888963407L;
        return (int) (random >>> 54);
    }
}
