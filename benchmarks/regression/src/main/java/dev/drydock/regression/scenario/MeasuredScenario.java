package dev.drydock.regression.scenario;

import dev.drydock.regression.Benchmark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Scenario as a benchmark. One operation is a run with one trial of each variant.
 *
 * @param benchmark its name in results
 * @param file the scenario, which all builds read
 * @param options of {@code drydock run} that change the scenario, such as {@code --set}
 * @param withPlugins whether the builds have plug-ins, which a run then finds without its option
 */
public record MeasuredScenario(Benchmark benchmark, Path file, List<String> options, boolean withPlugins) {
    public MeasuredScenario {
        options = List.copyOf(options);
    }

    /**
     * Creates the benchmark of a scenario.
     *
     * @param settings to show in results, by their keys
     */
    public static Benchmark benchmark(String name, SortedMap<String, String> settings) {
        return new Benchmark(name, Benchmark.SCENARIO, settings);
    }

    /** Command line of one operation, which only uses options that older builds support too. */
    List<String> command(Path out) {
        List<String> command =
                new ArrayList<>(List.of("run", file.toAbsolutePath().toString()));
        command.addAll(options);
        command.addAll(List.of("--trials", "1", "--jobs", "1", "--no-report", "--quiet"));
        command.addAll(List.of("--out", out.toAbsolutePath().toString()));
        return command;
    }
}
