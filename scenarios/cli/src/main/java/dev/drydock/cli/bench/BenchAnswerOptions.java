package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.DurationConverter;
import dev.drydock.cli.terminal.Margin;
import dev.drydock.regression.comparison.Shard;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.ResultFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of comparisons: what counts as a difference, how much is measured, and where results are written. */
final class BenchAnswerOptions {
    @Option(
            names = "--margin",
            paramLabel = "SHARE",
            converter = Margin.class,
            description = "Ignore differences smaller than this percentage. Default: 3%%.")
    private Double margin;

    @Option(
            names = "--strict",
            description = "Also exit with status 1 if a result is unclear or a measure could not be checked.")
    private boolean strict;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Approximate time limit, such as 20m. The limit includes build time. Drydock spends the"
                    + " available time on benchmarks that have no clear result yet, starting with suspected"
                    + " slowdowns.")
    private Duration budget;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = BenchShard.class,
            description = "Split the benchmarks into N shards and run only shard I.")
    private Shard shard = Shard.ALL;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Append each finished comparison to FILE as one line of JSON.")
    private Path save;

    @Option(names = "--json", description = "Print the results as JSON Lines instead of a table.")
    private boolean json;

    @Option(
            names = "--no-profile",
            description =
                    "Do not run the profiler to find the cause of a slowdown. Profiling takes about a" + " minute.")
    private boolean withoutProfile;

    double margin() {
        return margin == null ? DecisionRule.DEFAULT_MARGIN : margin;
    }

    boolean strict() {
        return strict;
    }

    /** Returns the budget, which begins now. */
    TimeBudget startBudget() {
        return budget == null ? TimeBudget.NONE : TimeBudget.of(budget);
    }

    Shard shard() {
        return shard;
    }

    boolean json() {
        return json;
    }

    boolean withProfile() {
        return !withoutProfile;
    }

    Optional<Path> save() {
        return Optional.ofNullable(save);
    }

    /** Returns the results file, after checking that it is writable. */
    Optional<ResultFile> file() {
        return save == null ? Optional.empty() : Optional.of(ResultFile.of(save));
    }
}
