package dev.drydock.cli.bench;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.scenario.MeasuredScenario;
import dev.drydock.regression.scenario.ScenarioRace;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.turns.ScenarioPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Scenarios as benchmarks; one operation is a run with one trial. */
record BenchScenario(BenchFlags flags, List<MeasuredScenario> scenarios) implements BenchSubject {
    /** JMH flags that also apply to scenarios. */
    private static final List<String> FLAGS =
            List.of("f", "i", "jvmArgs", "jvmArgsAppend", "jvmArgsPrepend", "r", "to", "wi");

    private static final int WARMUP_TURNS = 10;
    private static final int TURNS = 30;
    private static final Duration TURN = Duration.ofMillis(20);

    /** Processor time per process after which a long scenario is not repeated. */
    private static final Duration BUDGET = Duration.ofSeconds(20);

    private static final Duration LIMIT = Duration.ofMinutes(10);

    BenchScenario {
        List<String> others = flags.others(FLAGS);
        if (!others.isEmpty()) {
            throw new InputException("-" + others.getFirst() + " only applies to JMH benchmarks; scenarios"
                    + " accept -"
                    + String.join(", -", FLAGS));
        }
        scenarios = List.copyOf(scenarios);
    }

    @Override
    public Started start(List<Build> builds, Path log) {
        ScenarioPlan plan = new ScenarioPlan(
                flags.count("wi").orElse(WARMUP_TURNS),
                flags.count("i").orElse(TURNS),
                flags.time("r").orElse(TURN),
                BUDGET,
                flags.time("to").orElse(LIMIT));
        ScenarioRace race = new ScenarioRace(builds, scenarios, plan, flags.jvmArguments(), log, new Random());
        return new Started(race, race::round, BenchmarkJava.own());
    }

    @Override
    public Predicate<Benchmark> benchmarksOf(Build build) {
        return saved ->
                scenarios.stream().anyMatch(each -> each.benchmark().plain().equals(saved.plain()));
    }

    @Override
    public double pairSeconds() {
        return 2.0 * BUDGET.toSeconds();
    }

    @Override
    public List<String> finish(Started started) {
        return List.of();
    }
}
