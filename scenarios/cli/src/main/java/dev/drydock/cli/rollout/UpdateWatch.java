package dev.drydock.cli.rollout;

import dev.drydock.cli.terminal.Interruption;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.UpdateVerdict;
import java.util.List;
import java.util.Optional;

/**
 * Simulates an update for as long as it takes to judge it.
 *
 * @param mayLengthen false if the user has set the length of the trials
 */
record UpdateWatch(Interruption interruption, boolean mayLengthen) {
    /** The length of a trial, unless that is too short. */
    static final String USUAL = "30m";

    private static final List<String> LONGER = List.of("2h", "8h", "32h", "128h", "512h");

    /**
     * Returns the record of the finished trials; empty if there are none.
     *
     * @param updated the workloads that the scenario updates
     */
    Optional<RunRecord> of(ScenarioText text, List<String> updated) {
        Optional<RunRecord> usual = simulated(ScenarioRun.of(text));
        if (!mayLengthen || !isOpen(usual, updated)) {
            return usual;
        }
        for (String duration : LONGER) {
            // One trial shows whether all are worth their time.
            Optional<RunRecord> first = simulated(ScenarioRun.of(text, "duration=" + duration, "measure.trials=1"));
            if (first.filter(record -> !record.interrupted()).isEmpty()) {
                break;
            }
            if (!isOpen(first, updated)) {
                Optional<RunRecord> all = simulated(ScenarioRun.of(text, "duration=" + duration));
                if (!isOpen(all, updated)) {
                    return all.or(() -> usual);
                }
            }
        }
        return usual;
    }

    private static boolean isOpen(Optional<RunRecord> record, List<String> updated) {
        return record.filter(run -> UpdateVerdict.needsMoreTime(run, updated)).isPresent();
    }

    private Optional<RunRecord> simulated(ScenarioRun read) {
        ScenarioRun run = read.repeatedBy("drydock rollout");
        Runner runner = run.runner(RunProgress.SILENT);
        interruption.stopping("Stopping: these are the results of the finished trials.", runner::abandon);
        runner.run();
        return runner.done() == 0 ? Optional.empty() : Optional.of(run.record(runner));
    }
}
