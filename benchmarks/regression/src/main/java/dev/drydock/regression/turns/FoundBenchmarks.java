package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Benchmarks that JMH found in one build, and its interpretation of the command line.
 *
 * @param entries by benchmark. A parameter that is fixed for this side is not part of the benchmark
 * @param output the file given by {@code -o}, or empty
 * @param results the file for JMH's own results, or empty if none were requested
 * @param fixedWarmup whether the user set the length of the warm-up
 * @param longTurns whether the user made turns as long as a whole measurement usually is
 * @param patterns names requested by the user
 * @param excludes whether the user excluded any
 */
record FoundBenchmarks(
        Side side,
        Map<Benchmark, Entry> entries,
        String output,
        String results,
        boolean fixedWarmup,
        boolean longTurns,
        String patterns,
        boolean excludes) {
    private static final long LONG_TURN_MILLIS = 2_000;

    /**
     * @param index JMH's number for a benchmark
     * @param generated name of the class that JMH generated for it
     * @param iterationMillis length of its own iterations; 0 if each turn is one
     */
    record Entry(int index, String generated, long iterationMillis) {}

    /** Asks JMH for the benchmarks. */
    static FoundBenchmarks in(JmhProcess process, JmhCommand command) {
        Side side = process.side();
        List<String> fixed = new ArrayList<>();
        side.params().forEach((name, value) -> fixed.addAll(List.of(name, value)));
        command.params().forEach((name, values) -> values.forEach(value -> fixed.addAll(List.of(name, value))));
        List<String> request = new ArrayList<>(List.of("find", Integer.toString(fixed.size() / 2)));
        request.addAll(fixed);
        request.addAll(command.words());
        try {
            List<List<String>> answer = process.ask(request);
            List<String> options = answer.get(0);
            return new FoundBenchmarks(
                    side,
                    benchmarks(side, answer.subList(1, answer.size())),
                    options.get(1),
                    options.get(2),
                    Boolean.parseBoolean(options.get(3)),
                    Long.parseLong(options.get(5)) >= LONG_TURN_MILLIS,
                    options.get(4),
                    command.words().stream().anyMatch(word -> word.equals("-e") || word.startsWith("-e=")));
        } catch (JmhProcess.Refusal e) {
            throw new InputException(side.name() + ": " + e.getMessage());
        } catch (IOException e) {
            List<String> message = new ArrayList<>(List.of(side.name() + ": " + e.getMessage()));
            message.addAll(process.lastLines());
            throw new BrokenBenchmark(String.join("\n  ", message));
        }
    }

    private static Map<Benchmark, Entry> benchmarks(Side side, List<List<String>> messages) {
        Map<Benchmark, Entry> entries = new LinkedHashMap<>();
        for (int i = 0; i < messages.size(); i++) {
            List<String> message = messages.get(i);
            SortedMap<String, String> params = new TreeMap<>();
            for (int j = 5; j < message.size(); j += 2) {
                params.put(message.get(j), message.get(j + 1));
            }
            if (params.keySet().containsAll(side.params().keySet())) {
                params.keySet().removeAll(side.params().keySet());
                String method = message.get(3);
                entries.put(
                        new Benchmark(message.get(1), message.get(2), params),
                        new Entry(i, method.substring(0, method.lastIndexOf('.')), Long.parseLong(message.get(4))));
            }
        }
        return entries;
    }
}
