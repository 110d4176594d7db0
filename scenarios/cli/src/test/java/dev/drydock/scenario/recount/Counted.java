package dev.drydock.scenario.recount;

import dev.drydock.record.TrialRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The second count of the measures of one trial. A measure that gets no value here must have none in the trial. */
final class Counted {

    /** Percentiles have three significant digits. */
    private static final double OF_HISTOGRAM = 1e-3;

    private static final double OF_DOUBLES = 1e-9;

    /** Shares of a core are rounded to whole nanoseconds. */
    private static final double OF_NANOS = 2;

    final long warmup;
    final long end;

    private final Map<String, Double> values = new TreeMap<>();
    private final Map<String, Double> slacks = new TreeMap<>();
    private final Set<String> lowerBounds = new TreeSet<>();

    Counted(long warmup, long end) {
        this.warmup = warmup;
        this.end = end;
    }

    boolean isMeasured(long time) {
        return time >= warmup && time < end;
    }

    /** Returns the part of a period that lies in the measured time. */
    long measured(long from, long until) {
        return Math.max(0, Math.min(until, end) - Math.max(from, warmup));
    }

    double span() {
        return (double) (end - warmup);
    }

    void put(String name, double value) {
        within(name, value, 0);
    }

    void put(String name, double value, boolean isLowerBound) {
        put(name, value);
        if (isLowerBound) {
            lowerBounds.add(name);
        }
    }

    /** Adds a value from which rounding may move the product's by this much. */
    void within(String name, double value, double slack) {
        values.put(name, value);
        slacks.put(name, slack + OF_DOUBLES * Math.max(1, value));
    }

    /** Adds a quotient, unless there is nothing to divide by. */
    void ratio(String name, double part, double whole) {
        if (whole > 0) {
            put(name, part / whole);
        }
    }

    /** Adds figures such as {@code mean}, {@code p999} and {@code max} of some times, unless there are none. */
    void figures(String name, Collection<Long> times, String... figures) {
        List<Long> sorted = times.stream().sorted().toList();
        for (String figure : sorted.isEmpty() ? List.<String>of() : List.of(figures)) {
            if (figure.equals("mean")) {
                within(name + ".mean", sorted.stream().mapToDouble(time -> time).sum() / sorted.size(), OF_NANOS);
            } else if (figure.equals("max")) {
                within(name + ".max", sorted.getLast(), OF_NANOS);
            } else {
                long perMille = Long.parseLong((figure + "0").substring(1, 4));
                double exact = sorted.get((int) Math.ceilDiv(perMille * sorted.size(), 1000) - 1);
                within(name + "." + figure, exact, OF_HISTOGRAM * exact);
            }
        }
    }

    /** Returns the names of the values above 0. */
    List<String> positive() {
        return values.keySet().stream().filter(name -> values.get(name) > 0).toList();
    }

    /** Describes where a trial differs, among its measures that should have been counted. */
    List<String> differences(TrialRecord trial, Predicate<String> wanted) {
        Map<String, Double> theirs = new TreeMap<>(trial.measures());
        theirs.putAll(trial.censored());
        Set<String> names = new TreeSet<>(values.keySet());
        theirs.keySet().stream().filter(wanted).forEach(names::add);
        List<String> differences = new ArrayList<>();
        for (String name : names) {
            boolean censored = trial.censored().containsKey(name);
            boolean agree = theirs.containsKey(name)
                    && values.containsKey(name)
                    && Math.abs(theirs.get(name) - values.get(name)) <= slacks.get(name)
                    && censored == lowerBounds.contains(name);
            if (!agree) {
                differences.add(name + " is " + (censored ? "at least " : "") + theirs.get(name) + ", counted "
                        + (lowerBounds.contains(name) ? "at least " : "") + values.get(name));
            }
        }
        return differences;
    }
}
