package dev.drydock.regression.turns;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * How JMH is started for every side.
 *
 * @param words its command line as typed: patterns and flags such as {@code -t 4}. {@code -f}, the number of pairs, has no
 *     effect here
 * @param params values that replace those of the benchmarks; unlike those of {@code -p}, they may contain commas. A
 *     name that starts with a benchmark's name and a dot applies only to that benchmark
 */
public record JmhCommand(BenchmarkJava java, List<String> words, SortedMap<String, SortedSet<String>> params) {
    public JmhCommand {
        words = List.copyOf(words);
    }

    /** Creates a command with the parameters of the benchmarks and of {@code -p}. */
    public JmhCommand(BenchmarkJava java, List<String> words) {
        this(java, words, new TreeMap<>());
    }
}
