package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A search for the value of a key at which conditions stop holding. The variants of the run are the points that it tried.
 *
 * @param conditions as written, such as {@code p99(write) < 100ms}; all must hold
 * @param bounds those conditions that are no checks
 * @param measures names of the measures that they bound, one for each condition that is not a check
 * @param range as given, such as {@code 10%..90%}; empty if it came from the scenario
 * @param confidence with which the interval of a boundary contains it
 * @param maxTrials of a point that stayed undecided
 * @param scenario that was searched, with all defaults filled in; that of the run lists the points instead of its sweep
 * @param series one for each combination of the other swept keys
 */
public record SearchRecord(
        List<String> conditions,
        List<StatedBound> bounds,
        List<String> measures,
        String key,
        String range,
        double confidence,
        int maxTrials,
        String scenario,
        List<Series> series) {
    public SearchRecord {
        conditions = List.copyOf(conditions);
        bounds = List.copyOf(bounds);
        measures = List.copyOf(measures);
        series = List.copyOf(series);
    }

    /**
     * The search for one combination of the other swept keys.
     *
     * @param settings their values as tables show them
     * @param changes the same as {@code key=value}, for {@code --set}
     * @param boundaries ascending
     * @param points ascending
     */
    public record Series(
            SortedMap<String, String> settings,
            List<String> changes,
            Result result,
            List<Boundary> boundaries,
            List<Point> points) {
        public Series {
            changes = List.copyOf(changes);
            boundaries = List.copyOf(boundaries);
            points = List.copyOf(points);
        }

        /** Returns the point at a value that was tried. */
        public Point point(Value value) {
            return points.stream()
                    .filter(point -> point.value().equals(value))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** What a series comes to. */
    public enum Result {
        /** The conditions hold on one side of one boundary. */
        BOUNDARY,
        /** They are not monotonic in the key. */
        SEVERAL_BOUNDARIES,
        MET_EVERYWHERE,
        MET_NOWHERE,
        /** They could not be checked at any point, as if a measure has no value. */
        NOT_CHECKED,
        /** No two points are known to be on different sides, and some are on neither. */
        UNDECIDED
    }

    /** Where the conditions stop holding. */
    @Json(name = "boundary", value = "Where the conditions stop holding.")
    public record Boundary(
            @Json("The last value that was shown to meet them.")
            Value meets,

            @Json("Between the other two; for whole numbers, the last that probably meets them.")
            Value estimate,

            @Json("The first value that was shown to break them.")
            Value breaks) {
        /** Returns true if the conditions hold below it. */
        public boolean limitsFromAbove() {
            return meets.number() < breaks.number();
        }
    }

    /** A value of the key. */
    @Json(name = "value", value = "A value of the searched key.")
    public record Value(
            @Json("As in a scenario file.") String text,

            @Json("In nanoseconds, in bytes, per second, or as a share or a plain number.")
            double number) {}

    /** A value that was tried. */
    @Json(name = "point", value = "A value that was tried.")
    public record Point(
            Value value,
            @Json("Its number among the variants, from 1.") int variant,
            Side side,

            @Json("Why, unless the numbers say it; may be empty.")
            String reason) {}

    /** What the trials of a point show. */
    public enum Side {
        MEETS,
        BREAKS,
        /** A confidence interval still reaches across its bound. */
        UNDECIDED,
        /** More trials would not help, as if a measure has no value. */
        NOT_CHECKED
    }

    /** Returns true if every series has exactly one boundary. */
    public boolean foundAll() {
        return series.stream().allMatch(each -> each.result() == Result.BOUNDARY);
    }

    /** Returns true if a variant, from 0, meets the conditions. */
    public boolean meets(int variant) {
        return series.stream()
                .flatMap(each -> each.points().stream())
                .anyMatch(point -> point.variant() == variant + 1 && point.side() == Side.MEETS);
    }

    /** Returns the settings, each {@code key=value}, that make a scenario one of its points. */
    public static List<String> settings(List<String> changes, String key, String value) {
        List<String> settings = new ArrayList<>(List.of("sweep={}"));
        settings.addAll(changes);
        settings.add(key + "=" + value);
        return settings;
    }

    /**
     * Returns the options that make the searched scenario one of the run's variants, each after a blank.
     *
     * @param variant from 0
     */
    public String options(int variant) {
        return series.stream()
                .flatMap(each -> each.points().stream()
                        .filter(point -> point.variant() == variant + 1)
                        .flatMap(point ->
                                settings(each.changes(), key, point.value().text()).stream()))
                .map(setting -> " --set " + CommandLineText.quoted(setting))
                .collect(Collectors.joining());
    }
}
