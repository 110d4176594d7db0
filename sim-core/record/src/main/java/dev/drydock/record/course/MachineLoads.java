package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the machines of a sharded group did in one trial, interval by interval. A trial stores it as tracks. */
public final class MachineLoads {

    /** The track of the share of keys without a leader. */
    public static final String LEADERLESS = "shards.leaderless";

    /** The track of the share of shards without a majority. */
    public static final String NO_MAJORITY = "shards.noMajority";

    /** A track with one interval, as long as the load: the number of the hottest shard, or 0 without operations. */
    private static final String HOTTEST = "shards.hottestNumber";

    /** A stored quantity has about this many values at most, over all machines. */
    private static final int CELLS = 3_000;

    private static final int FEWEST_COLUMNS = 30;
    private static final int MOST_COLUMNS = 120;

    /** A period lasts at least this long, and has about this many operations per machine, so that chance matters little. */
    private static final double PERIOD_NANOS = 1e9;

    private static final double PERIOD_OPERATIONS = 100;

    private final List<String> names;
    private final Window window;
    private final int hottestShard;
    private final Map<Quantity, double[][]> values;

    /**
     * @param hottestShard its number; 0 if there were no operations
     * @param values by machine and interval; the last value of a machine holds until the end. What does not apply is absent
     */
    public MachineLoads(List<String> names, Window window, int hottestShard, Map<Quantity, double[][]> values) {
        this.names = names;
        this.window = window;
        this.hottestShard = hottestShard;
        this.values = values;
    }

    /** Reads the tracks of a trial; empty if it has no shards, or was stored without its course. */
    public static Optional<MachineLoads> of(TrialRecord trial, long warmupNanos) {
        return tracks(trial, HOTTEST).stream()
                .filter(whole -> warmupNanos < whole.intervalNanos())
                .findFirst()
                .map(whole -> {
                    Map<Quantity, double[][]> values = new EnumMap<>(Quantity.class);
                    for (Quantity each : Quantity.values()) {
                        List<Track> rows = tracks(trial, each.track());
                        if (!rows.isEmpty()) {
                            values.put(
                                    each,
                                    rows.stream().map(MachineLoads::numbers).toArray(double[][]::new));
                        }
                    }
                    List<Track> down = tracks(trial, Quantity.DOWN.track());
                    return new MachineLoads(
                            down.stream().map(Track::owner).toList(),
                            new Window(
                                    warmupNanos,
                                    whole.intervalNanos(),
                                    down.getFirst().intervalNanos()),
                            whole.values().getFirst().intValue(),
                            values);
                });
    }

    private static List<Track> tracks(TrialRecord trial, String name) {
        return trial.tracks().stream()
                .filter(track -> track.name().equals(name))
                .toList();
    }

    private static double[] numbers(Track track) {
        return track.values().stream().mapToDouble(Double::doubleValue).toArray();
    }

    /** Returns true for the tracks that only this class reads, which are no curves of their own. */
    public static boolean owns(Track track) {
        return track.name().equals(HOTTEST)
                || Stream.of(Quantity.values()).anyMatch(each -> each.track().equals(track.name()));
    }

    /** Returns the most intervals that are stored for this many machines. */
    public static int columns(int machines) {
        return Math.clamp(CELLS / machines, FEWEST_COLUMNS, MOST_COLUMNS);
    }

    /** Adds the tracks, with longer intervals if there are many. Each ends with its last change. */
    public void record(Recording recording) {
        long end = window.endNanos();
        long step = window.intervalNanos() * (1 + (end - 1) / window.intervalNanos() / columns(names.size()));
        values.keySet().forEach(quantity -> {
            double digits = quantity.unit() == Measure.Unit.PER_SECOND ? 10 : 1_000;
            for (int machine = 0; machine < names.size(); machine++) {
                List<Double> means = new ArrayList<>();
                for (long from = 0; from < end; from += step) {
                    means.add(Math.rint(digits * mean(quantity, machine, from, Math.min(end, from + step))) / digits);
                }
                while (means.size() > 1 && means.getLast().equals(means.get(means.size() - 2))) {
                    means.removeLast();
                }
                recording.add(new Track(
                        quantity.track(), quantity.title(), quantity.unit(), names.get(machine), step, means));
            }
        });
        recording.add(new Track(HOTTEST, "Hottest shard", Measure.Unit.COUNT, "", end, List.of((double) hottestShard)));
    }

    /** Adds the highest and lowest values and the imbalance, and the values of each machine if there are few. */
    public void measure(Map<String, Double> measures) {

        Quantity.MEASURED.stream().filter(this::has).forEach(each -> measure(each, measures));
    }

    /** Adds those of one quantity. They are 0 if it is absent, and its extremes also if no machine ran. */
    public void measure(Quantity each, Map<String, Double> measures) {
        Period whole = measured();
        List<Period> periods = periods(each);
        measures.put(each.max(), 0.0);
        measures.put(each.min(), 0.0);
        if (!periods.isEmpty()) {
            double max = average(periods, period -> period.of(each, period.highest(each)));
            double mean = average(periods, period -> period.mean(each));
            measures.put(each.max(), max);
            measures.put(each.min(), average(periods, period -> period.of(each, period.lowest(each))));
            if (mean > 0) {
                measures.put(each.imbalance(), max / mean);
            }
        }
        for (int machine = 0; names.size() <= ShardMeasures.MOST_MACHINES && machine < names.size(); machine++) {
            measures.put(each.of(names.get(machine)), whole.of(each, machine));
        }
    }

    /** Returns the mean of a value over some things, of which there must be one. */
    public static <T> double average(List<T> things, ToDoubleFunction<T> value) {
        double sum = 0;
        for (T each : things) {
            sum += value.applyAsDouble(each);
        }
        return sum / things.size();
    }

    public List<String> names() {
        return names;
    }

    public Window window() {
        return window;
    }

    /** Returns the number of the shard with the most operations; 0 if there were none. */
    public int hottestShard() {
        return hottestShard;
    }

    public boolean has(Quantity quantity) {
        return values.containsKey(quantity);
    }

    /** Returns what shows best how hot a machine is: its utilisation, or else its load, or else its leaders. */
    public Quantity heat() {
        return has(Quantity.BUSY) ? Quantity.BUSY : has(Quantity.LOAD) ? Quantity.LOAD : Quantity.LEADERS;
    }

    /** Returns the number of intervals. */
    public int intervals() {
        return (int) (1 + (window.endNanos() - 1) / window.intervalNanos());
    }

    /** Returns a value in one interval; 0 for a quantity that does not apply. */
    public double at(Quantity quantity, int machine, int interval) {
        double[][] all = values.get(quantity);
        return all == null ? 0 : all[machine][Math.min(interval, all[machine].length - 1)];
    }

    private double mean(Quantity quantity, int machine, long from, long until) {
        long length = window.intervalNanos();
        double area = 0;
        for (long start = from - from % length; start < until; start += length) {
            area += at(quantity, machine, (int) (start / length))
                    * (double) (Math.min(until, start + length) - Math.max(from, start));
        }
        return area / (double) (until - from);
    }

    /** Returns the time from the end of the warm-up to the end of the load. */
    public Period measured() {
        return new Period(window.warmupNanos(), window.endNanos());
    }

    /** Returns the time from the start to the end of the load. */
    public Period withWarmup() {
        return new Period(0, window.endNanos());
    }

    /** Returns the last interval. */
    public Period last() {
        return new Period(window.endNanos() - 1, window.endNanos());
    }

    /**
     * Divides the measured time into periods of equal length, and returns those in which a machine ran. Means over the
     * whole time would hide a load that swings from machine to machine.
     */
    public List<Period> periods(Quantity compared) {
        long from = window.warmupNanos();
        long span = window.endNanos() - from;
        double rate = compared == Quantity.LEADERS ? 0 : measured().mean(Quantity.LOAD);
        double least = Math.max(PERIOD_NANOS, rate > 0 ? 1e9 * PERIOD_OPERATIONS / rate : 0);
        int count = Math.clamp((long) ((double) span / least), 1, intervals());
        return IntStream.range(0, count)
                .mapToObj(i -> new Period(from + span / count * i, from + span / count * (i + 1)))
                .filter(period -> period.running.length > 0)
                .toList();
    }

    /** Returns the first second or so in which a machine was at least this busy; it may be in the warm-up. */
    public Optional<Period> firstBusy(int machine, double share) {
        return IntStream.range(0, intervals())
                .mapToLong(i -> i * window.intervalNanos())
                .mapToObj(from -> new Period(from, Math.min(window.endNanos(), from + (long) PERIOD_NANOS)))
                .filter(period -> period.of(Quantity.BUSY, machine) >= share)
                .findFirst();
    }

    /** A stretch of time. Machines are compared only if they ran for most of it. */
    public final class Period {

        public final long fromNanos;
        public final long untilNanos;
        private final int[] running;

        private Period(long fromNanos, long untilNanos) {
            this.fromNanos = fromNanos;
            this.untilNanos = untilNanos;
            this.running = IntStream.range(0, names.size())
                    .filter(machine -> of(Quantity.DOWN, machine) < 0.5)
                    .toArray();
        }

        /** Returns the mean of one machine. */
        public double of(Quantity quantity, int machine) {
            return MachineLoads.this.mean(quantity, machine, fromNanos, untilNanos);
        }

        /** Returns the mean of the running machines; 0 if there are none. */
        public double mean(Quantity quantity) {
            double sum = 0;
            for (int machine : running) {
                sum += of(quantity, machine);
            }
            return sum / Math.max(1, running.length);
        }

        /** Returns the running machine with the highest value; the first machine if none ran. */
        public int highest(Quantity quantity) {
            return extreme(quantity, 1);
        }

        /** Returns the running machine with the lowest value; the first machine if none ran. */
        public int lowest(Quantity quantity) {
            return extreme(quantity, -1);
        }

        private int extreme(Quantity quantity, int sign) {
            return Arrays.stream(running)
                    .reduce((one, other) -> sign * of(quantity, other) > sign * of(quantity, one) ? other : one)
                    .orElse(0);
        }
    }
}
