package dev.drydock.cli.bench;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.regression.turns.JmhCommand;
import dev.drydock.regression.turns.JmhRace;
import dev.drydock.regression.turns.Side;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** JMH benchmarks selected by the flags and patterns of the command line. */
record BenchSuites(BenchFlags flags, Consumer<String> notes) implements BenchSubject {
    private static final int WARMUP_TURNS = 10;
    private static final double WARMUP_SECONDS = 0.1;
    private static final int TURNS = 100;
    private static final double TURN_SECONDS = 0.02;

    /** Time to start and stop two processes. */
    private static final double START_SECONDS = 3.5;

    @Override
    public Started start(List<Build> builds, Path log) {
        BenchPatterns.mismatch(flags.patterns(), builds).ifPresent(error -> {
            throw new InputException(error);
        });
        BenchPatterns.unused(flags.patterns(), builds).forEach(notes);
        BenchmarkJava java = BenchMachine.java(flags, builds, OptionalInt.empty(), notes);
        JmhRace race = JmhRace.start(
                builds.stream().map(Side::of).toList(), new JmhCommand(java, flags.words()), log, new Random());
        BenchPatterns.unusedParams(
                        flags,
                        Stream.concat(race.benchmarks().stream(), race.unmatched().stream())
                                .toList())
                .forEach(notes);
        return new Started(race, race::round, java);
    }

    @Override
    public Predicate<Benchmark> benchmarksOf(Build build) {
        Set<String> methods = build.methods();
        return benchmark -> methods.contains(benchmark.name());
    }

    @Override
    public double pairSeconds() {
        double warmup = flags.count("wi").orElse(WARMUP_TURNS) * flags.seconds("w", WARMUP_SECONDS);
        return START_SECONDS + 2 * (warmup + flags.count("i").orElse(TURNS) * flags.seconds("r", TURN_SECONDS));
    }

    @Override
    public List<String> finish(Started started) {
        List<Path> files = ((JmhRace) started.race()).writeResults();
        return files.isEmpty()
                ? List.of()
                : List.of("JMH's results: "
                        + String.join(", ", files.stream().map(Path::toString).toList()));
    }
}
