package dev.drydock.record;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the figures of a run are labelled and scaled. None of it changes a result.
 *
 * @param millimetres width of each figure
 * @param axes by the name of a measure, the path of a swept key, or one of {@link #OTHER_AXES}
 * @param names what legends call swept values, by the value as it is written
 * @param declared the words that the code declares for the run's swept keys by path, and for their values by {@code
 *     path=value}; empty in a scenario
 */
public record FigureOptions(
        double millimetres, Map<String, Axis> axes, Map<String, String> names, Map<String, String> declared) {
    /** The width of a column of a paper, and nothing else set. */
    public static final FigureOptions DEFAULTS =
            new FigureOptions(85, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public static final String LATENCY = "latency";
    public static final String PERCENTILE = "percentile";
    public static final String RATE = "rate";
    public static final String SHARE = "share";
    public static final String TIME = "time";

    /** Names of the axes that show neither a measure nor a key. */
    public static final List<String> OTHER_AXES = List.of(LATENCY, PERCENTILE, RATE, SHARE, TIME);

    public FigureOptions {
        axes = Collections.unmodifiableMap(new TreeMap<>(axes));
        names = Collections.unmodifiableMap(new TreeMap<>(names));
        declared = Collections.unmodifiableMap(new TreeMap<>(declared));
    }

    /**
     * What is set for an axis; the rest follows from the run.
     *
     * @param label without the unit
     */
    public record Axis(Optional<String> label, Optional<End> from, Optional<End> to, Optional<Boolean> log) {
        /** An axis of which nothing is set. */
        public static final Axis FREE =
                new Axis(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns this axis with a label, unless it has one. */
        public Axis orLabelled(String usual) {
            return new Axis(Optional.of(label.orElse(usual)), from, to, log);
        }
    }

    /**
     * An end of an axis.
     *
     * @param text as it was written, such as {@code 5ms}
     * @param value in the unit in which measures are stored
     */
    public record End(String text, double value) {}

    /** Returns these options with other declared words. */
    public FigureOptions declaring(Map<String, String> words) {
        return new FigureOptions(millimetres, axes, names, words);
    }
}
