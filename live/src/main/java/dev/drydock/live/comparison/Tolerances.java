package dev.drydock.live.comparison;

import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The accepted differences between measured and simulated values. A tolerance is found by the name of the measure
 * ({@code write.p99}), of its figure ({@code p99}) or of its first part ({@code leaderless}), in this order.
 */
public final class Tolerances {
    /** The median duration of all losses of a leader, in all trials. */
    public static final String LEADERLESS_MEDIAN = "leaderless.median";

    /** The defaults. */
    public static final Tolerances DEFAULT = new Tolerances(defaults());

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
    public OptionalDouble of(String measure) {
        return names(measure).stream()
                .filter(byName::containsKey)
                .mapToDouble(byName::get)
                .findFirst();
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

    private static Map<String, Double> defaults() {
        Map<String, Double> defaults = new LinkedHashMap<>();
        defaults.put("p50", 0.15);
        defaults.put(Measures.SOJOURN + ".mean", 0.2);
        defaults.put("p90", 0.25);
        defaults.put("p95", 0.3);
        defaults.put("p99", 0.35);
        defaults.put("p999", 0.5);
        defaults.put("leaderless", 0.2);
        defaults.put(Measures.LEADERLESS_MESSAGES, 0.5);
        defaults.put(Measures.LEADERLESS_BYTES, 0.5);
        defaults.put(Measures.FIRST_LEADER, 0.3);
        defaults.put(Measures.RECOVERY, 0.25);
        defaults.put(Measures.UNAVAILABILITY, 0.25);
        defaults.put(Measures.ELECTIONS, 0.25);
        defaults.put(Measures.THROUGHPUT, 0.05);
        defaults.put(Measures.GOODPUT, 0.05);
        defaults.put(Measures.MESSAGES_PER_OPERATION, 0.15);
        defaults.put(Measures.BYTES_PER_OPERATION, 0.25);
        defaults.put(Measures.SYNCS_PER_OPERATION, 0.25);
        defaults.put(Measures.IN_SYSTEM, 0.25);
        defaults.put(Measures.ATTEMPTS, 0.1);
        defaults.put(Measures.PROBES, 0.15);
        defaults.put(Measures.IMBALANCE, 0.15);
        defaults.put(Measures.UTILISATION, 0.05);
        defaults.put(Measures.CROSSED, 0.05);
        defaults.put(Measures.ERRORS, 0.02);
        defaults.put(Measures.REJECTED, 0.02);
        defaults.put(Measures.TIMED_OUT, 0.02);
        return Collections.unmodifiableMap(defaults);
    }
}
