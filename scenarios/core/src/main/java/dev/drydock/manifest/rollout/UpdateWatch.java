package dev.drydock.manifest.rollout;

import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.UpdateVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Simulates an update for as long as it takes to judge it.
 *
 * @param command repeats the run
 * @param settings arguments of {@code --set}
 * @param mayLengthen false if the user has set the length of the trials
 * @param stopping is told how to stop each simulation
 * @param runners creates the runner of each simulation
 */
public record UpdateWatch(
        String command,
        List<String> settings,
        boolean mayLengthen,
        Consumer<Runnable> stopping,
        Function<ScenarioRun, Runner> runners) {
    /** The length of a trial, unless that is too short. */
    public static final String USUAL = "30m";

    private static final List<String> LONGER = List.of("2h", "8h", "32h", "128h", "512h");

    /** Creates one whose trials are not observed. */
    public UpdateWatch(String command, List<String> settings, boolean mayLengthen, Consumer<Runnable> stopping) {
        this(command, settings, mayLengthen, stopping, run -> run.runner(RunProgress.SILENT));
    }

    /**
     * Returns the result of the finished trials; empty if there are none.
     *
     * @param updated the workloads that the scenario updates
     */
    public Optional<UpdateForecast> of(ScenarioText text, List<String> updated) {
        Optional<UpdateForecast> usual = simulated(text, updated);
        if (!mayLengthen || !isOpen(usual)) {
            return usual;
        }
        for (String duration : LONGER) {
            // One trial shows whether all are worth their time.
            Optional<UpdateForecast> first = simulated(text, updated, "duration=" + duration, "measure.trials=1");
            if (first.filter(each -> !each.record().interrupted()).isEmpty()) {
                break;
            }
            if (!isOpen(first)) {
                Optional<UpdateForecast> all = simulated(text, updated, "duration=" + duration);
                if (!isOpen(all)) {
                    return all.or(() -> usual);
                }
            }
        }
        return usual;
    }

    private static boolean isOpen(Optional<UpdateForecast> forecast) {
        return forecast.filter(each -> UpdateVerdict.needsMoreTime(each.record(), each.workloads()))
                .isPresent();
    }

    private Optional<UpdateForecast> simulated(ScenarioText text, List<String> updated, String... more) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of(more));
        ScenarioRun run = ScenarioRun.of(text, all, List.<Path>of()).repeatedBy(command);
        Runner runner = runners.apply(run);
        stopping.accept(runner::abandon);
        runner.run();
        return runner.done() == 0
                ? Optional.empty()
                : Optional.of(new UpdateForecast(run, run.record(runner), updated));
    }
}
