package dev.drydock.regression;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One benchmark with one value for each of its parameters: a method that JMH measures, or a scenario.
 *
 * @param name of a method with its class and package, or of a scenario
 * @param mode JMH's short name of the mode, such as {@code thrpt}; {@link #SCENARIO} for a scenario
 * @param params their values by name
 */
public record Benchmark(String name, String mode, SortedMap<String, String> params) {
    /** Mode of scenarios. */
    public static final String SCENARIO = "run";

    public Benchmark {
        params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    }

    /** Returns what it has in common with other spellings: a path may be typed with or without {@code ./}. */
    public Benchmark plain() {
        if (!isScenario()) {
            return this;
        }
        SortedMap<String, String> keys = new TreeMap<>(params);
        keys.computeIfPresent("model", (_, path) -> plain(path));
        return new Benchmark(plain(name), mode, keys);
    }

    /** Returns a path without {@code ./} in front. */
    public static String plain(String path) {
        return path.startsWith("./") ? path.substring(2) : path;
    }

    public boolean isScenario() {
        return mode.equals(SCENARIO);
    }
}
