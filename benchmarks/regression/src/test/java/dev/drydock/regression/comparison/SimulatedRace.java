package dev.drydock.regression.comparison;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundState;
import dev.drydock.regression.RoundState.Progress;
import dev.drydock.regression.RoundWatch;
import dev.drydock.regression.decision.DecisionRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A race of two builds on a simulated clock, with the usual plan of turns. It obeys its watch as real processes do. */
final class SimulatedRace implements Race {
    static final double FOREVER = 1e9;

    private static final int WARMUP = 10;
    private static final int TURNS = 110;
    private static final double START = 2;
    private static final double TICK = 1;

    private final Map<Benchmark, List<Supplier<Fork>>> benchmarks = new LinkedHashMap<>();
    private int first;
    private double now;
    boolean wantsWholeRounds;
    int wholeRounds;

    /** The behaviour of one process, in seconds. */
    @FunctionalInterface
    interface Fork {
        double operation(int turn);

        default double fixtures(int turn) {
            return 0;
        }

        default Map<String, Double> counts() {
            return Map.of();
        }
    }

    /** @param first the side that starts in the first round; they then alternate */
    SimulatedRace(int first) {
        this.first = first;
    }

    SimulatedRace with(String name, Fork before, Fork after) {
        return withVarying(name, () -> before, () -> after);
    }

    /** Adds a benchmark whose processes differ. */
    SimulatedRace withVarying(String name, Supplier<Fork> before, Supplier<Fork> after) {
        benchmarks.put(new Benchmark(name, "avgt", new TreeMap<>()), List.of(before, after));
        return this;
    }

    /** Compares all benchmarks; a budget of 0 is none. */
    List<BenchmarkOutcome> compare(int budgetSeconds) {
        TimeBudget budget = new TimeBudget(
                Optional.of(Duration.ofSeconds(budgetSeconds)).filter(Duration::isPositive), () -> (long) (now * 1e9));
        return new BuildComparison(
                        this,
                        Shard.ALL,
                        DecisionRule.of(0.03, 40),
                        new ComparisonOrigin("old", "new", "", "", ""),
                        any -> List.of("profiled"))
                .run(new ComparisonProgress() {}, budget);
    }

    double seconds() {
        return now;
    }

    @Override
    public List<Benchmark> benchmarks() {
        return List.copyOf(benchmarks.keySet());
    }

    @Override
    public List<String> notes() {
        return List.of();
    }

    @Override
    public boolean needsWholeRounds() {
        return wantsWholeRounds;
    }

    @Override
    public List<ProcessTurn> round(Benchmark benchmark) {
        return round(benchmark, RoundWatch.NONE).turns();
    }

    @Override
    public Round round(Benchmark benchmark, RoundWatch watch) {
        double began = now;
        now += START;
        List<ProcessTurn> turns = new ArrayList<>();
        List<Running> sides = List.of(new Running(0, benchmark), new Running(1, benchmark));
        Running current = sides.get(first++ % 2);
        current.begin();
        while (turns.size() < 2 * TURNS) {
            now = Math.min(now + TICK, Math.min(sides.get(0).end, sides.get(1).end));
            sides.forEach(side -> side.finishIfDue(turns));
            RoundState state = new RoundState(
                    now - began, turns, sides.stream().map(Running::progress).toList());
            RoundWatch.Step step = turns.size() == 2 * TURNS ? RoundWatch.Step.GO_ON : watch.next(state);
            Running other = sides.get(1 - current.side);
            if (step == RoundWatch.Step.END) {
                return new Round(turns, Optional.of(state));
            } else if (now - began > 10_000) {
                throw new AssertionError("the round does not end");
            } else if (!current.isWorking()) {
                current = other.turns < TURNS ? other : current;
                current.begin();
            } else if (step == RoundWatch.Step.START_OTHERS && other.turns <= current.turns) {
                other.begin();
            }
        }
        wholeRounds++;
        return new Round(turns, Optional.empty());
    }

    @Override
    public void close() {
        // There is nothing to end.
    }

    private final class Running {
        final int side;
        final Fork fork;
        int turns;
        double began;
        double end = Double.POSITIVE_INFINITY;
        double operation;
        long operations;
        double longest;
        double overrun;

        Running(int side, Benchmark benchmark) {
            this.side = side;
            this.fork = benchmarks.get(benchmark).get(side).get();
        }

        boolean isWorking() {
            return Double.isFinite(end);
        }

        double planned() {
            return turns < WARMUP ? 0.1 : 0.02;
        }

        void begin() {
            if (!isWorking()) {
                operation = fork.operation(turns);
                operations = (long) Math.ceil(planned() / operation);
                began = now;
                end = now + fork.fixtures(turns) + operation * (double) operations;
            }
        }

        void finishIfDue(List<ProcessTurn> all) {
            if (end <= now) {
                all.add(new ProcessTurn(
                        side, turns < WARMUP, operations, 1e9 * operation, 1e9 * operation, 0, fork.counts()));
                longest = Math.max(turns <= 1 ? 0 : longest, end - began);
                overrun = operation * (double) operations - planned();
                end = Double.POSITIVE_INFINITY;
                turns++;
            }
        }

        Progress progress() {
            return new Progress(
                    side == 0 ? "old" : "new", turns, TURNS - turns, isWorking() ? now - began : 0, longest, overrun);
        }
    }
}
