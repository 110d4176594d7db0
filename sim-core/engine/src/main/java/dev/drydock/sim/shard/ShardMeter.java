package dev.drydock.sim.shard;

import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.course.Gauge;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.Sampled;
import dev.drydock.sim.node.SharedMachine;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Measures the shards of a trial and the load on their machines. It causes no events. */
public final class ShardMeter implements Part, Sampled {

    private static final long USUAL_INTERVAL = 250_000_000;
    private static final int FEWEST_INTERVALS = 40;
    private static final int MOST_INTERVALS = 1_000;

    /** These are left out if they are 0 throughout. */
    private static final List<Quantity> SAMPLED = List.of(Quantity.LOAD, Quantity.BUSY, Quantity.TOP_SHARD);

    private final ShardView view;
    private final Simulation simulation;
    private final Window window;
    private final boolean hasLeaders;
    private final ShardStates states;
    private final Map<Quantity, double[][]> values = new EnumMap<>(Quantity.class);
    private final Map<String, Double> measured = new TreeMap<>();

    // Read in each interval.
    private final Counters answered;
    private final Counters cpu;
    private final Counters disk;
    private final Counters card;
    private final Counters operations;

    // Read at both ends of the measured time.
    private final Counters allOperations;

    /** The number of the hottest shard of each machine in each interval. */
    private final int[][] topShards;

    private int interval;

    /** Null until the load has ended. */
    private MachineLoads loads;

    /** Numbers that only grow, with their last readings. */
    private static final class Counters {
        private final IntToLongFunction source;
        private final long[] last;

        Counters(int count, IntToLongFunction source) {
            this.source = source;
            this.last = new long[count];
        }

        /** Returns by how much one has grown since its last reading. */
        double growth(int index) {
            long before = last[index];
            last[index] = source.applyAsLong(index);
            return (double) Math.max(0, last[index] - before);
        }

        void reset() {
            Arrays.setAll(last, source);
        }
    }

    /** @param hasLeaders false for a protocol without leaders, which then has none of their measures */
    public ShardMeter(ShardView view, Simulation simulation, Window trial, boolean hasLeaders) {
        long end = trial.endNanos();
        long length = Math.min(
                Math.ceilDiv(end, FEWEST_INTERVALS),
                USUAL_INTERVAL * Math.ceilDiv(end, USUAL_INTERVAL * MOST_INTERVALS));
        this.view = view;
        this.simulation = simulation;
        this.window = new Window(trial.warmupNanos(), end, length);
        this.hasLeaders = hasLeaders;
        states = new ShardStates(view, simulation, window);
        view.observe(states);
        for (Quantity each : SAMPLED) {
            values.put(each, new double[view.machines()][(int) Math.ceilDiv(end, length)]);
        }
        topShards = new int[view.machines()][(int) Math.ceilDiv(end, length)];
        answered = new Counters(view.machines(), view::answered);
        cpu = new Counters(view.machines(), machine -> view.busyNanos(machine) + view.containerNanos(machine));
        disk = new Counters(view.machines(), machine -> view.machine(machine).diskUsedNanos());
        card = new Counters(view.machines(), machine -> view.machine(machine).cardNanos());
        operations = new Counters(view.shards(), view::operations);
        allOperations = new Counters(view.shards(), view::operations);
    }

    @Override
    public void start() {
        states.start();
    }

    @Override
    public List<String> markRunning() {
        List.of(cpu, disk, card).forEach(Counters::reset);
        return List.of();
    }

    @Override
    public void markWarmup() {
        allOperations.reset();
    }

    @Override
    public long sampleEveryNanos() {
        return window.intervalNanos();
    }

    @Override
    public void sample() {
        double nanos = (double) (simulation.now() - interval * window.intervalNanos());
        states.update();
        for (int machine = 0; machine < view.machines(); machine++) {
            double cores = view.machine(machine).cores();
            double busy = Math.max(
                    cores > 0 ? cpu.growth(machine) / cores : 0, Math.max(disk.growth(machine), card.growth(machine)));
            values.get(Quantity.BUSY)[machine][interval] = Math.min(1, busy / nanos);
            values.get(Quantity.LOAD)[machine][interval] = 1e9 * answered.growth(machine) / nanos;
        }
        sampleTopShards();
        interval++;
    }

    /** Finds the hottest shard that each machine leads, and its part of the load, by the operations that began. */
    private void sampleTopShards() {
        double[] all = new double[view.machines()];
        double[] most = new double[view.machines()];
        for (int shard = 0; shard < view.shards(); shard++) {
            double count = operations.growth(shard);
            int machine = states.leading(shard);
            if (machine != ShardView.NOBODY) {
                all[machine] += count;
                if (count > most[machine]) {
                    most[machine] = count;
                    topShards[machine][interval] = shard + 1;
                }
            }
        }
        for (int machine = 0; machine < all.length; machine++) {
            values.get(Quantity.TOP_SHARD)[machine][interval] =
                    values.get(Quantity.LOAD)[machine][interval] * most[machine] / Math.max(1, all[machine]);
        }
    }

    /** Forgets the parts of all shards but the hottest of the trial, which is known only at its end. */
    private void keepTopShard(int number) {
        for (int machine = 0; machine < topShards.length; machine++) {
            for (int i = 0; i < interval; i++) {
                if (topShards[machine][i] != number) {
                    values.get(Quantity.TOP_SHARD)[machine][i] = 0;
                }
            }
        }
    }

    /** A trial that ends early, with its first leader, has no load to measure. */
    @Override
    public void markEnd() {
        if (simulation.now() < window.endNanos()) {
            return;
        }
        sample();
        int hottest = measureHottest();
        keepTopShard(hottest);
        for (Quantity each : SAMPLED) {
            if (Arrays.stream(values.get(each)).allMatch(row -> Arrays.equals(row, new double[row.length]))) {
                values.remove(each);
            }
        }
        values.put(Quantity.DOWN, means(states.down));
        if (hasLeaders) {
            values.put(Quantity.LEADERS, means(states.leaders));
        }
        List<SharedMachine> machines =
                IntStream.range(0, view.machines()).mapToObj(view::machine).toList();
        if (machines.stream().anyMatch(machine -> machine.cpuNanos() > 0)) {
            values.put(
                    Quantity.SIZE,
                    machines.stream()
                            .map(machine -> new double[] {machine.cores() * machine.speed()})
                            .toArray(double[][]::new));
        }
        countReplicas();
        // The machines of a zone are listed together, so that its failure shows as one block.
        List<Integer> order = IntStream.range(0, view.machines())
                .boxed()
                .sorted(Comparator.comparing(machine -> view.place(machine).toString()))
                .toList();
        Map<Quantity, double[][]> ordered = new EnumMap<>(Quantity.class);
        values.forEach((each, rows) ->
                ordered.put(each, order.stream().map(machine -> rows[machine]).toArray(double[][]::new)));
        loads = new MachineLoads(order.stream().map(view::name).toList(), window, hottest, ordered);
        loads.measure(measured);
        states.measure(hasLeaders, measured);
        if (hottest > 0 && !loads.has(Quantity.LOAD)) {
            loads.measure(Quantity.LOAD, measured);
        }
    }

    private void countReplicas() {
        double[][] counts = new double[view.machines()][1];
        for (int shard = 0; shard < view.shards(); shard++) {
            for (int replica = 0; replica < view.replicas(); replica++) {
                counts[view.machineOf(shard, replica)][0]++;
            }
        }
        int even = Math.ceilDiv(view.shards() * view.replicas(), view.machines());
        if (Arrays.stream(counts).anyMatch(count -> count[0] > even + 1)) {
            values.put(Quantity.REPLICAS, counts);
        }
    }

    private static double[][] means(Gauge[] gauges) {
        return Arrays.stream(gauges)
                .map(gauge ->
                        gauge.means().stream().mapToDouble(Double::doubleValue).toArray())
                .toArray(double[][]::new);
    }

    /** Returns the number of the hottest shard; 0 if there were no operations. */
    private int measureHottest() {
        int hottest = 0;
        double most = 0;
        double all = 0;
        for (int shard = 0; shard < view.shards(); shard++) {
            double count = allOperations.growth(shard);
            all += count;
            if (count > most) {
                most = count;
                hottest = shard + 1;
            }
        }
        if (all > 0) {
            measured.put(ShardMeasures.HOTTEST, most / all);
        }
        return hottest;
    }

    @Override
    public void measure(Map<String, Double> measures) {
        measures.putAll(measured);
    }

    @Override
    public void record(Recording recording) {
        if (loads != null) {
            states.record(hasLeaders, recording);
            loads.record(recording);
        }
    }
}
