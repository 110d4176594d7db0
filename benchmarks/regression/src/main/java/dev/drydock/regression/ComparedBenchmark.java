package dev.drydock.regression;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Result of comparing one benchmark in two builds; one line of JSON in a results file.
 *
 * @param verdict of the score and its parts together
 * @param time of the score, by the clock that decided; empty if only counts were compared
 * @param otherClock by the other clock, if its verdict differs
 * @param counts exact counts of an operation by name: {@code bytes}, {@code events} and the benchmark's own counters
 * @param seconds duration of the measurement
 * @param at time of the measurement, in ISO 8601 with seconds, UTC
 * @param machine the processor and Java version, such as {@code "AMD EPYC, 2 cores, JDK 25.0.1"}
 * @param typical the change of a typical turn, if the totals of all turns show another and are the {@code time}
 * @param parts times besides the score by name: of the methods of a group, and of the tail of sampled times
 * @param newFiles the {@link BuildFiles#checksum} of the newer build; empty if it is unknown
 * @param untimedPairs the pairs, or forks of the newer build alone, behind a result without a time; otherwise, or if unknown, 0
 * @param onlyNew the benchmark's counters that are exact in the newer build alone; they are for the next comparison
 * @param flags JMH's flags that change what is measured, such as {@code -t 4}
 */
public record ComparedBenchmark(
        Benchmark benchmark,
        BuildVerdict verdict,
        Optional<Change> time,
        Optional<Change> otherClock,
        SortedMap<String, Count> counts,
        String oldBuild,
        String newBuild,
        double seconds,
        String at,
        String machine,
        Optional<Change> typical,
        SortedMap<String, Change> parts,
        String newFiles,
        int untimedPairs,
        SortedMap<String, Double> onlyNew,
        String flags) {
    private static final Pattern JDK = Pattern.compile("JDK (\\d{1,9})");

    public ComparedBenchmark {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
        parts = Collections.unmodifiableSortedMap(new TreeMap<>(parts));
        onlyNew = Collections.unmodifiableSortedMap(new TreeMap<>(onlyNew));
    }

    /** Returns the major version of Java in the name of a machine. */
    public static Optional<Integer> jdk(String machine) {
        Matcher version = JDK.matcher(machine);
        return version.find() ? Optional.of(Integer.valueOf(version.group(1))) : Optional.empty();
    }

    /**
     * What a result depends on besides its benchmark and builds.
     *
     * @param jdk the major version; 0 if it is unknown
     */
    public record Conditions(String flags, int jdk) {}

    public Conditions conditions() {
        return new Conditions(flags, jdk(machine).orElse(0));
    }

    /** Returns true if a later build's counts can be compared with it. */
    public boolean hasCounts() {
        return !counts.isEmpty() || !onlyNew.isEmpty();
    }

    /** Returns true if it rests on so few pairs that all forks of a build may have been unusual. */
    public boolean hasFewPairs() {
        return pairs() > 0 && pairs() < ComparedForks.FEWEST;
    }

    /** Returns the number of pairs on which it rests; 0 if that is unknown. */
    public int pairs() {
        return time.map(change -> change.pairs().size()).orElse(untimedPairs);
    }

    /** Returns the changes of the score and of its parts. */
    public Stream<Change> changes() {
        return Stream.concat(time.stream(), parts.values().stream());
    }

    /**
     * Change of time, relative to the old time: 0.11 is 11 percent slower.
     *
     * @param clock {@code cpu} or {@code wall}
     * @param low lower end of the interval
     * @param high upper end of the interval
     * @param level of the interval, such as 0.99
     * @param margin differences below this are ignored
     * @param pairs one change for each pair of processes, in order
     * @param morePairs estimated number of further pairs needed for a decision; 0 once decided
     */
    public record Change(
            BuildVerdict verdict,
            String clock,
            double value,
            double low,
            double high,
            double level,
            double margin,
            List<Double> pairs,
            int morePairs) {
        public Change {
            pairs = List.copyOf(pairs);
        }

        /** Returns it with the newer build's time multiplied by a factor. The verdict stays. */
        public Change times(double factor) {
            UnaryOperator<Double> scaled = change -> (1 + change) * factor - 1;
            return new Change(
                    verdict,
                    clock,
                    scaled.apply(value),
                    scaled.apply(low),
                    scaled.apply(high),
                    level,
                    margin,
                    pairs.stream().map(scaled).toList(),
                    morePairs);
        }
    }

    /**
     * One count in both builds.
     *
     * @param mean true if it is the mean of turns or forks that differ, and therefore not exact
     * @param scatter the share by which forks differ in bytes that are no means; 0 if they agree
     * @param chance true if bytes differ, but their forks do not confirm it
     * @param forks the bytes of single forks of the newer build; empty if they agree
     * @param withJmh true if these are {@link OldBytes}
     */
    public record Count(
            double before,
            double after,
            boolean mean,
            double scatter,
            boolean chance,
            List<Double> forks,
            boolean withJmh) {
        /** Copies the forks. */
        public Count {
            forks = List.copyOf(forks);
        }

        /** Creates a count whose difference is the benchmark's. */
        public Count(double before, double after, boolean mean) {
            this(before, after, mean, 0, false, List.of(), false);
        }

        /** Creates an exact count. */
        public Count(double before, double after) {
            this(before, after, false);
        }
    }
}
