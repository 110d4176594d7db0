package dev.drydock.cli.run;

import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.terminal.DurationConverter;
import dev.drydock.protocol.InputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The scenario, and the options shared by all commands that simulate one. */
final class RunOptions {
    @Parameters(
            paramLabel = "SCENARIO",
            completionCandidates = Names.Scenarios.class,
            description = "Scenario file or name of a ready-made scenario. To repeat an earlier run, specify its"
                    + " folder.")
    String file;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; overrides the scenario's seed.")
    Long seed;

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Number of trials; overrides the value in the scenario.")
    Integer trials;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder for the results and report. Default: runs/SCENARIO-SEED. If you override"
                    + " any settings, they are appended to the default folder name. The link runs/latest"
                    + " points to the most recent run.")
    Path out;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of trials to run in parallel; does not affect the results. Default: one per CPU.")
    private Integer jobs;

    @Option(
            names = "--trial",
            paramLabel = "N",
            description = "Run only this trial and save every event, as 'drydock replay' does.")
    Integer trial;

    @Option(
            names = "--variant",
            paramLabel = "N",
            defaultValue = "1",
            description = "Variant to run when you use --trial on a scenario that has a sweep. Default: 1.")
    int variant;

    @Option(
            names = "--monitor",
            description = "Also export the run's metrics for Prometheus and Grafana. You can also enable this"
                    + " export with the scenario's 'monitor' setting.")
    boolean monitor;

    @Option(
            names = "--story-time",
            paramLabel = "TIME",
            defaultValue = "3m",
            converter = DurationConverter.class,
            description = "Time limit for reducing a failed trial to a short counterexample. Use '0s' to skip"
                    + " this step. Default: 3m.")
    Duration storyTime;

    @Option(
            names = "--log-stderr",
            description = "Print the standard error output of external programs. Output is shown only for the"
                    + " first trial and for the first trial that fails.")
    boolean logStderr;

    @Mixin
    StoreOptions store;

    @Mixin
    EngineOptions engine;

    @Mixin
    ResultOptions results;

    @Mixin
    ScenarioOptions scenario;

    void check() {
        if (jobs != null && jobs < 1) {
            throw new InputException("--jobs must be at least 1, not " + jobs);
        }
        if (trials != null && trials < 1) {
            throw new InputException("--trials must be at least 1, not " + trials);
        }
        if (trial != null && results.json()) {
            throw new InputException("--json only applies to whole runs: remove it, or remove --trial");
        }
        if (trial != null && results.junit().isGiven()) {
            throw new InputException("--junit only applies to whole runs: remove it, or remove --trial");
        }
        if (trial != null && monitor) {
            throw new InputException("--monitor only applies to whole runs: remove it, or remove --trial");
        }
        store.check();
        engine.check(Optional.ofNullable(trial != null ? "--trial" : store.merge.isEmpty() ? null : "--merge"));
        if (trial != null && store.given().isPresent()) {
            throw new InputException(store.given().get() + " only applies to whole runs: remove it, or remove --trial");
        }
        if (store.shard().isPresent() && (results.json() || results.junit().isGiven())) {
            throw new InputException("a shard has no results of its own: give "
                    + (results.json() ? "--json" : "--junit") + " to the command with --merge");
        }
        results.junit().check();
        if (trial == null && variant != 1) {
            throw new InputException("--variant needs --trial, the number of the trial to run again");
        }
    }

    /** Settings of the scenario that have options of their own. */
    List<String> settings() {
        List<String> settings = new ArrayList<>();
        if (seed != null) {
            settings.add("seed=" + seed);
        }
        if (trials != null) {
            settings.add("measure.trials=" + trials);
        }
        return settings;
    }

    int jobs() {
        return jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
    }
}
