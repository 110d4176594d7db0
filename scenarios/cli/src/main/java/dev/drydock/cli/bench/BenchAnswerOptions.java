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
            description = "Ignore differences smaller than this. Default: 3%%.")
    private Double margin;

    @Option(
            names = "--strict",
            description = "Also exit with status 1 if an answer is unclear, or a time was not checked.")
    private boolean strict;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "End after about this time, such as 20m, builds included. It is spent on the answers that are"
                    + " still open, first on benchmarks that seem slower.")
    private Duration budget;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = BenchShard.class,
            description = "Compare only the I-th of N parts of the benchmarks, for N runners.")
    private Shard shard = Shard.ALL;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Append each result to FILE, as one line of" + " JSON.")
    private Path save;

    @Option(names = "--json", description = "Print the results as lines of JSON instead of a table.")
    private boolean json;

    @Option(
            names = "--no-profile",
            description = "Do not search for the cause of a slowdown, which takes a" + " minute.")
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

    /** Returns the results file, after checking that it is writable. */
    Optional<ResultFile> file() {
        return save == null ? Optional.empty() : Optional.of(ResultFile.of(save));
    }
}
