package dev.drydock.regression.comparison;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A race without processes: each benchmark has its rounds given, and repeats the last one. */
final class GivenRace implements Race {
    private final Map<Benchmark, List<Given>> rounds =
            new TreeMap<>((a, b) -> a.name().compareTo(b.name()));
    private final Map<Benchmark, Integer> next =
            new TreeMap<>((a, b) -> a.name().compareTo(b.name()));
    final List<String> measured = new ArrayList<>();
    /** The names of the benchmarks that the old build lacks. */
    final List<String> added = new ArrayList<>();

    boolean closed;

    /** One round. */
    @FunctionalInterface
    interface Given {
        List<ProcessTurn> turns();
    }

    /** Adds a benchmark whose pairs differ by these percents, in order. */
    GivenRace with(String name, double... percents) {
        return with(
                name,
                IntStream.range(0, percents.length)
                        .mapToObj(i -> pair(1 + percents[i] / 100, 100, 100, 7, 7))
                        .toArray(Given[]::new));
    }

    GivenRace with(String name, Given... given) {
        Benchmark benchmark = new Benchmark(name, "avgt", new TreeMap<>());
        rounds.put(benchmark, List.of(given));
        next.put(benchmark, 0);
        return this;
    }

    /** A warm-up turn and two measured turns of each build. */
    static Given pair(double ratio, double oldBytes, double newBytes, double oldEvents, double newEvents) {
        List<ProcessTurn> turns = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            turns.add(turn(0, i == 0, 1000, oldBytes, oldEvents));
            turns.add(turn(1, i == 0, 1000 * ratio, newBytes, newEvents));
        }
        return () -> turns;
    }

    private static ProcessTurn turn(int side, boolean warmup, double nanos, double bytes, double events) {
        // During the warm-up everything is larger, which must not count.
        double factor = warmup ? 10 : 1;
        return new ProcessTurn(
                side, warmup, 50, factor * nanos, factor * nanos, factor * bytes, Map.of("events", events));
    }

    @Override
    public List<Benchmark> benchmarks() {
        return newest().stream().filter(each -> !added.contains(each.name())).toList();
    }

    @Override
    public List<Benchmark> newest() {
        return List.copyOf(rounds.keySet());
    }

    @Override
    public List<String> notes() {
        return List.of();
    }

    @Override
    public List<ProcessTurn> round(Benchmark benchmark) {
        if (closed) {
            throw new BrokenBenchmark("closed");
        }
        measured.add(benchmark.name());
        List<Given> given = rounds.get(benchmark);
        int round = next.merge(benchmark, 1, Integer::sum) - 1;
        return given.get(Math.min(round, given.size() - 1)).turns();
    }

    @Override
    public void close() {
        closed = true;
    }
}
