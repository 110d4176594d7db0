package dev.drydock.sim.shard;

import dev.drydock.record.Measure;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Track;
import dev.drydock.record.course.Gauge;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Follows which shards have a leader and a majority, and which machines are up, exactly in time. A leader counts only while
 * it can reach a quorum.
 */
final class ShardStates implements ShardView.Observer {

    /** Shares of the keys are counted in this many parts, so that their sums are exact. */
    private static final double PARTS = 1e12;

    final Gauge[] leaders;
    final Gauge[] down;

    private final ShardView view;
    private final Simulation simulation;
    private final Window window;
    private final Gauge leaderless;
    private final Gauge noMajority;

    /** The machine that leads each shard now, and the one that did so last. */
    private final int[] leading;

    private final int[] lastLeading;
    private final boolean[] lacksMajority;

    /** The shards to look at when the current event is over. */
    private final BitSet touched = new BitSet();

    private double allKeys;
    private long changes;

    ShardStates(ShardView view, Simulation simulation, Window window) {
        this.view = view;
        this.simulation = simulation;
        this.window = window;
        leaders = new Gauge[view.machines()];
        down = new Gauge[view.machines()];
        Arrays.setAll(leaders, any -> new Gauge(window));
        Arrays.setAll(down, any -> new Gauge(window));
        leaderless = new Gauge(window);
        noMajority = new Gauge(window);
        leading = new int[view.shards()];
        Arrays.fill(leading, ShardView.NOBODY);
        lastLeading = leading.clone();
        lacksMajority = new boolean[view.shards()];
    }

    void start() {
        IntStream.range(0, view.shards()).forEach(shard -> leaderless.add(keys(shard), 0));
        allKeys = (double) Math.max(1, leaderless.value());
        touched.set(0, view.shards());
        simulation.afterEachEvent((target, kind) -> {
            if (!touched.isEmpty()) {
                settle();
            }
        });
        settle();
    }

    @Override
    public void leaderChanged(int shard, int from, int to) {
        touched.set(shard);
    }

    @Override
    public void changed(int shard) {
        touched.set(shard);
    }

    private long keys(int shard) {
        return Math.round(PARTS * view.keyShare(shard));
    }

    private void settle() {
        long now = simulation.now();
        for (int shard = touched.nextSetBit(0);
                shard >= 0 && now < window.endNanos();
                shard = touched.nextSetBit(shard + 1)) {
            int leader = view.leader(shard);
            boolean led = leader != ShardView.NOBODY && view.hasQuorum(shard, leader);
            count(shard, -1, now);
            leading[shard] = led ? view.machineOf(shard, leader) : ShardView.NOBODY;
            lacksMajority[shard] = !view.hasMajority(shard);
            count(shard, 1, now);
            if (led && leading[shard] != lastLeading[shard]) {
                changes += lastLeading[shard] != ShardView.NOBODY && now > window.warmupNanos() ? 1 : 0;
                lastLeading[shard] = leading[shard];
            }
        }
        touched.clear();
    }

    private void count(int shard, int sign, long now) {
        if (leading[shard] == ShardView.NOBODY) {
            leaderless.add(sign * keys(shard), now);
        } else {
            leaders[leading[shard]].add(sign, now);
        }
        noMajority.add(lacksMajority[shard] ? sign : 0, now);
    }

    @Override
    public void machineChanged(int machine) {
        if (simulation.now() < window.endNanos()) {
            down[machine].add((view.isUp(machine) ? 0 : 1) - down[machine].value(), simulation.now());
        }
    }

    /** Brings all gauges up to date. */
    void update() {
        long now = simulation.now();
        leaderless.add(0, now);
        noMajority.add(0, now);
        for (int machine = 0; machine < down.length; machine++) {
            leaders[machine].add(0, now);
            down[machine].add(0, now);
        }
    }

    /** Returns the machine that leads a shard, or {@link ShardView#NOBODY}. */
    int leading(int shard) {
        return leading[shard];
    }

    void measure(boolean hasLeaders, Map<String, Double> measures) {
        measures.put(ShardMeasures.NO_MAJORITY_MEAN, Math.min(1, noMajority.mean() / view.shards()));
        measures.put(ShardMeasures.NO_MAJORITY_MAX, noMajority.max() / (double) view.shards());
        if (hasLeaders) {
            measures.put(ShardMeasures.LEADERLESS_MEAN, Math.min(1, leaderless.mean() / allKeys));
            measures.put(ShardMeasures.LEADERLESS_MAX, leaderless.max() / allKeys);
            measures.put(ShardMeasures.LEADER_CHANGES, (double) changes);
            for (int machine = 0; machine < down.length; machine++) {
                if (down[machine].value() == 0) {
                    measures.merge(ShardMeasures.LEADERS_MAX_AT_END, (double) leaders[machine].value(), Math::max);
                    measures.merge(ShardMeasures.LEADERS_MIN_AT_END, (double) leaders[machine].value(), Math::min);
                }
            }
            measures.putIfAbsent(ShardMeasures.LEADERS_MAX_AT_END, 0.0);
            measures.putIfAbsent(ShardMeasures.LEADERS_MIN_AT_END, 0.0);
        }
    }

    void record(boolean hasLeaders, Recording recording) {
        if (hasLeaders) {
            recording.add(shares(MachineLoads.LEADERLESS, "Keys without a leader", leaderless, allKeys));
        }
        recording.add(shares(MachineLoads.NO_MAJORITY, "Shards without a majority", noMajority, view.shards()));
    }

    private Track shares(String name, String title, Gauge gauge, double whole) {
        return new Track(
                name,
                title,
                Measure.Unit.SHARE,
                "",
                window.intervalNanos(),
                gauge.means().stream()
                        .map(mean -> Math.round(1e6 * mean / whole) / 1e6)
                        .toList());
    }
}
