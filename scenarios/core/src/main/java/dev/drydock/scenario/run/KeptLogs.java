package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps what guests log in the first trial of a run, in the first that fails a check, and in one that stops the run. */
final class KeptLogs {
    private NodeLogs first;
    private NodeLogs failed;
    private final Map<Throwable, NodeLogs> stopped = new LinkedHashMap<>();

    /** A trial whose logs a run keeps; the variant counts from 0. */
    record Wanted(int variant, int number) {}

    /** Returns the first trial of a run, and the first that has failed a check if that is another. */
    static List<Wanted> wanted(List<VariantRecord> variants) {
        List<Wanted> wanted = new ArrayList<>();
        for (int variant = 0; variant < variants.size(); variant++) {
            for (TrialRecord trial : variants.get(variant).trials()) {
                boolean fails = RunVerdict.isBroken(trial);
                if (fails || TrialChecks.hasHistory(variant, trial.number())) {
                    wanted.add(new Wanted(variant, trial.number()));
                }
                if (fails) {
                    return wanted;
                }
            }
        }
        return wanted;
    }

    /**
     * Listens to a trial while it is simulated.
     *
     * @param run has not started
     * @param simulation runs and checks it; it gets the step that keeps the logs, for a result that is needed earlier
     */
    CheckedTrial listening(
            Run.Planned trial, TrialRun run, Function<UnaryOperator<CheckedTrial>, CheckedTrial> simulation) {
        Optional<GroupSpec> group = trial.spec().guests();
        if (group.isEmpty()) {
            return simulation.apply(result -> result);
        }
        NodeLogs logs =
                new NodeLogs(trial.variant(), trial.number(), group.get().count());
        run.passLogsTo(logs::add);
        try {
            return keep(logs, simulation.apply(early -> keep(logs, early)));
        } catch (InputException problem) {
            stop(logs, problem);
            throw problem;
        }
    }

    private synchronized CheckedTrial keep(NodeLogs logs, CheckedTrial result) {
        if (TrialChecks.hasHistory(logs.variant(), logs.trial())) {
            first = logs;
        }
        if (result.hasFailedCheck() && (failed == null || isBefore(logs, failed))) {
            failed = logs;
        }
        return result;
    }

    private static boolean isBefore(NodeLogs one, NodeLogs other) {
        return one.variant() == other.variant() ? one.trial() < other.trial() : one.variant() < other.variant();
    }

    synchronized Optional<NodeLogs> of(Wanted trial) {
        return Stream.of(first, failed)
                .filter(logs -> logs != null && logs.variant() == trial.variant() && logs.trial() == trial.number())
                .findFirst();
    }

    private synchronized void stop(NodeLogs logs, InputException problem) {
        stopped.put(problem, logs);
    }

    /** Returns the logs of the trial in which an exception, or its cause, was thrown. Several trials may stop at once. */
    synchronized Optional<NodeLogs> before(InputException problem) {
        return Optional.ofNullable(stopped.get(problem.getCause()));
    }
}
