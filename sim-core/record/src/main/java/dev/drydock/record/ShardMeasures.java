package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The measures of a group that is divided into shards. */
public final class ShardMeasures {

    public static final String LEADERS_MAX_AT_END = "shards.leaders.maxAtEnd";
    public static final String LEADERS_MIN_AT_END = "shards.leaders.minAtEnd";
    public static final String LEADERLESS_MEAN = "shards.leaderless.mean";
    public static final String LEADERLESS_MAX = "shards.leaderless.max";
    public static final String NO_MAJORITY_MEAN = "shards.noMajority.mean";
    public static final String NO_MAJORITY_MAX = "shards.noMajority.max";
    public static final String HOTTEST = "shards.hottest";

    public static final String LEADER_CHANGES = "shards.leaderChanges";
    public static final String TRANSFERS = "shards.transfers";

    /** The largest number of machines that get measures of their own. */
    public static final int MOST_MACHINES = 32;

    private ShardMeasures() {}

    /** Returns the name of the shard with an index from 0, such as {@code shard 1}. */
    public static String shardName(int index) {
        return "shard " + (index + 1);
    }

    /** What is recorded of each machine over time. Each has a track, whose owner is the machine. */
    public enum Quantity {
        LOAD("load", "Load", Measure.Unit.PER_SECOND),
        BUSY("busy", "Utilisation", Measure.Unit.SHARE),
        LEADERS("leaders", "Leaders", Measure.Unit.COUNT),
        /** The share of the time in which it was down, paused or off the network. */
        DOWN("down", "Down", Measure.Unit.SHARE),
        /** The part of its load that came from the trial's hottest shard. */
        TOP_SHARD("topShard", "Load from the hottest shard", Measure.Unit.PER_SECOND),
        /** Absent if the replicas are spread evenly. */
        REPLICAS("replicas", "Replicas", Measure.Unit.COUNT),
        /** Its cores times their speed. */
        SIZE("size", "Processing power", Measure.Unit.COUNT);

        /** Those that have measures. */
        public static final List<Quantity> MEASURED = List.of(LOAD, BUSY, LEADERS);

        private static final String MACHINE = "machine.";

        private final String word;
        private final String title;
        private final Measure.Unit unit;

        Quantity(String word, String title, Measure.Unit unit) {
            this.word = word;
            this.title = title;
            this.unit = unit;
        }

        public String title() {
            return title;
        }

        public Measure.Unit unit() {
            return unit;
        }

        /** Returns the name of its tracks. */
        public String track() {
            return "shards." + MACHINE + word;
        }

        /** Returns the name of its measure for one machine, such as {@code machine.m3.load}. */
        public String of(String machine) {
            return MACHINE + machine + "." + word;
        }

        /** Returns the name of the measure of its highest value. */
        public String max() {
            return "shards." + word + ".max";
        }

        /** Returns the name of the measure of its lowest value. */
        public String min() {
            return "shards." + word + ".min";
        }

        /** Returns the name of the measure that divides its highest value by the mean. */
        public String imbalance() {
            return "shards." + word + ".imbalance";
        }

        private String phrase() {
            return this == LOAD ? "load" : this == BUSY ? "utilisation" : "number of leaders";
        }

        private Measure declare(String name, String which, String machine) {
            String about = switch (this) {
                case LOAD -> "Operations answered per second by ";
                case BUSY -> "Utilisation of the fullest resource (cores, disk or network interface) of ";
                default -> "Number of shards led by ";
            };
            return new Measure(
                    name, unit, Measure.Better.LOWER, about + machine + ".", "", Traits.titled(title + which));
        }

        private List<Measure> spread(int rank) {
            return List.of(
                    declare(
                                    max(),
                                    ", busiest machine",
                                    "the running machine with the highest value, as a mean over short periods")
                            .phrased("busiest machine's " + phrase())
                            .ranked(this == LOAD ? 0 : rank),
                    declare(
                                    min(),
                                    ", idlest machine",
                                    "the running machine with the lowest value, as a mean over short periods")
                            .phrased("idlest machine's " + phrase())
                            .preferring(Measure.Better.HIGHER),
                    Measure.count(
                                    imbalance(),
                                    title + ", imbalance",
                                    max() + " divided by the mean of the running machines; 1 is even.")
                            .phrased((this == LEADERS ? "leader" : phrase()) + " imbalance")
                            .stated("the busiest machine had %s times the average " + phrase())
                            .ranked(this == LOAD ? rank : 0));
        }
    }

    /** Declares all but those of single machines. */
    public static List<Measure> all() {
        List<Measure> all = new ArrayList<>(Quantity.LOAD.spread(281));
        all.addAll(Quantity.BUSY.spread(282));
        all.addAll(Quantity.LEADERS.spread(283));
        all.addAll(List.of(
                Measure.count(
                                LEADERS_MAX_AT_END,
                                "Leaders at the end, max",
                                "Most shards that a running machine led at the end.")
                        .phrased("final leader count on the busiest machine"),
                Measure.count(
                                LEADERS_MIN_AT_END,
                                "Leaders at the end, min",
                                "Fewest shards that a running machine led at the end.")
                        .phrased("final leader count on the idlest machine")
                        .preferring(Measure.Better.HIGHER),
                Measure.share(
                                LEADERLESS_MEAN,
                                "Keys without a leader, mean",
                                "Share of the keys whose shard had no leader with a quorum, as a mean over time.")
                        .phrased("mean share of keys without a leader"),
                Measure.share(
                                LEADERLESS_MAX,
                                "Keys without a leader, max",
                                "Largest share of the keys whose shards had no leader with a quorum at the same time.")
                        .phrased("largest share of keys without a leader")
                        .with(traits -> traits.ifZero("every key always had a leader"))
                        .with(traits -> traits.rank(284).kind(Traits.Kind.OCCASIONAL)),
                Measure.share(
                                NO_MAJORITY_MEAN,
                                "Shards without a majority, mean",
                                "Share of the shards that had no running and connected majority, as a mean over time.")
                        .phrased("mean share of shards without a majority"),
                Measure.share(
                                NO_MAJORITY_MAX,
                                "Shards without a majority, max",
                                "Largest share of the shards that had no running and connected majority at the same time.")
                        .phrased("largest share of shards without a majority")
                        .with(traits -> traits.ifZero("every shard kept its majority"))
                        .with(traits -> traits.rank(285).kind(Traits.Kind.OCCASIONAL)),
                Measure.share(HOTTEST, "Hottest shard", "Share of the operations that went to the shard with the most.")
                        .phrased("share of the hottest shard")
                        .stated("the hottest shard got %s of operations"),
                Measure.count(
                                LEADER_CHANGES,
                                "Changes of leader",
                                "Number of times that a shard's leader moved to another machine, for any reason.")
                        .phrased("number of leader changes"),
                Measure.count(
                                TRANSFERS,
                                "Transfers of leaders",
                                "Number of transfers that the leader policy asked for and that succeeded.")
                        .phrased("number of leadership transfers")
                        .with(traits -> traits.rank(286).kind(Traits.Kind.OCCASIONAL))));
        return Measure.group("Shards", all.toArray(new Measure[0]));
    }

    /** Returns the measure of a single machine, such as {@code machine.m3.load}; empty for other names. */
    public static Optional<Measure> ofMachine(String name) {
        int dot = name.lastIndexOf('.');
        if (!name.startsWith(Quantity.MACHINE) || dot <= Quantity.MACHINE.length()) {
            return Optional.empty();
        }
        String machine = name.substring(Quantity.MACHINE.length(), dot);
        return Quantity.MEASURED.stream()
                .filter(each -> each.of(machine).equals(name))
                .findFirst()
                .map(each -> each.declare(name, ", " + machine, machine)
                        .phrased(each.phrase() + " of " + machine)
                        .with(traits -> traits.group("Shards by machine")));
    }

    /** Returns the machine in the name of such a measure; empty for other names. */
    public static Optional<String> machineOf(String name) {
        return ofMachine(name).map(any -> name.substring(Quantity.MACHINE.length(), name.lastIndexOf('.')));
    }

    /** Returns the quantity whose unevenness a measure describes; empty for all other measures. */
    public static Optional<Quantity> spreadOf(String name) {
        return name.equals(LEADERS_MAX_AT_END)
                ? Optional.of(Quantity.LEADERS)
                : Stream.of(Quantity.values())
                        .filter(each -> name.equals(each.max()) || name.equals(each.imbalance()))
                        .findFirst();
    }
}
