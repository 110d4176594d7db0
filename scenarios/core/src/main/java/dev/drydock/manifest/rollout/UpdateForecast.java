package dev.drydock.manifest.rollout;

import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.JsonReport;
import dev.drydock.report.RolloutText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.verdict.UpdateVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Predicted updates.
 *
 * @param record of that run
 * @param workloads those that are updated
 */
public record UpdateForecast(ScenarioRun run, RunRecord record, List<String> workloads) {
    public boolean succeeds() {
        return UpdateVerdict.status(record, workloads) == Verdict.Status.HELD;
    }

    /**
     * Returns what starts the search for a cure; empty if there is nothing to cure.
     *
     * @param asked true if the user asked for one; only then do replicas count that are missing during a successful update
     */
    public Optional<Function<CureBudget, CureSearch>> search(boolean asked) {
        return UpdateGoal.toSucceed(this)
                .or(() -> asked ? UpdateGoal.toKeepServing(this) : Optional.empty())
                .map(goal -> budget -> new CureSearch(run, record, budget, goal));
    }

    /** Returns the same with the record that has the result of that search. */
    public UpdateForecast with(RunRecord searched) {
        return new UpdateForecast(run, searched, workloads);
    }

    /** Returns the results, whose notes say why replicas are missing. */
    public JsonReport json() {
        return JsonReport.ofUpdates(record.noting(MissingReplicas.of(run, record, workloads)), workloads);
    }

    /** Returns the answer for one workload, without cures; see {@link #words}. */
    public String text(TextStyle style, boolean offersCure) {
        String first =
                MissingReplicas.orchestrator(run.loaded().variants().getFirst().scenario());
        return words(offersCure).render(first, style);
    }

    /** @param offersCure whether to mention {@code --cure} if it may keep more replicas serving */
    RolloutText words(boolean offersCure) {
        List<String> causes = new ArrayList<>(MissingReplicas.of(run, record, workloads));
        if (offersCure && UpdateGoal.toKeepServing(this).isPresent()) {
            causes.add("Add --cure to search for settings that keep all serving.");
        }
        return new RolloutText(record, workloads, causes);
    }
}
