package dev.drydock.live.comparison;

import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The accepted differences between measured and simulated values. One that the user gives replaces the declared one. It
 * is found by the name of the measure ({@code write.p99}), of its figure ({@code p99}) or of its first part ({@code
 * leaderless}), in this order.
 */
public final class Tolerances {
    /** The median duration of all losses of a leader, in all trials. */
    public static final String LEADERLESS_MEDIAN = "leaderless.median";

    /** Put before a name, limits its tolerance to the first service, whose measures have no prefix. */
    public static final String UNPREFIXED = ".";

    /** Those that the measures declare. */
    public static final Tolerances DEFAULT = new Tolerances(Map.of());

    private final Map<String, Double> byName;

    private Tolerances(Map<String, Double> byName) {
        this.byName = byName;
    }

    /**
     * Returns these tolerances with one changed.
     *
     * @param name of a measure, of a figure, or the first part of names
     * @param share such as 0.35 for 35 %; for shares, which are compared by their difference, 0.02 for 2 points
     * @throws IllegalArgumentException when the share is not a positive number
     */
    public Tolerances with(String name, double share) {
        if (!(share > 0) || share > 100) {
            throw new IllegalArgumentException("a tolerance must be above 0 and at most 10000%, such as 35%");
        }
        Map<String, Double> more = new LinkedHashMap<>(byName);
        more.put(name, share);
        return new Tolerances(Collections.unmodifiableMap(more));
    }

    /** Returns the tolerance of a measure; empty if it is not compared. */
    public OptionalDouble of(Measure measure) {
        return of(measure.name(), measure.traits().tolerance());
    }

    /** Returns the tolerance of {@link #LEADERLESS_MEDIAN}; by default that of the mean. */
    double ofLeaderlessMedian() {
        return of(
                        LEADERLESS_MEDIAN,
                        Measures.traitsOf(Measures.LEADERLESS_MEAN, "").tolerance())
                .orElseThrow();
    }

    private OptionalDouble of(String measure, double declared) {
        boolean first = isOfFirstService(measure);
        return DoubleStream.concat(
                        names(measure).stream()
                                .flatMap(name -> first ? Stream.of(UNPREFIXED + name, name) : Stream.of(name))
                                .filter(byName::containsKey)
                                .mapToDouble(byName::get),
                        DoubleStream.of(declared).filter(tolerance -> tolerance > 0))
                .findFirst();
    }

    /** Only a measure of a service can take a service's name in front, so this is false for those of a group. */
    private static boolean isOfFirstService(String measure) {
        return Measures.serviceOf("any." + measure).equals(Optional.of("any"));
    }

    /** Returns the names under which the tolerance of a measure may be defined, in order of precedence. */
    public static List<String> names(String measure) {
        String plain = Measures.serviceOf(measure)
                .map(service -> measure.substring(service.length() + 1))
                .orElse(measure);
        int dot = plain.indexOf('.');
        return List.of(
                measure, plain, plain.substring(plain.lastIndexOf('.') + 1), dot < 0 ? plain : plain.substring(0, dot));
    }

    /** Returns how values of a unit are compared. */
    static Basis basis(Measure.Unit unit) {
        return unit == Measure.Unit.SHARE ? Basis.DIFFERENCE : Basis.RATIO;
    }
}
