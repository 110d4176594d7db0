package dev.drydock.manifest.rollout;

import dev.drydock.record.RunRecord;
import dev.drydock.report.JsonReport;
import dev.drydock.report.RolloutText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.List;

/**
 * Predicted update of one workload.
 *
 * @param record of that run
 */
public record UpdateForecast(ScenarioRun run, RunRecord record, String workload) {
    /** Returns the results, whose notes say why replicas are missing. */
    public JsonReport json() {
        return JsonReport.ofUpdates(record.noting(causes()), List.of(workload));
    }

    public String text(TextStyle style) {
        String first =
                MissingReplicas.orchestrator(run.loaded().variants().getFirst().scenario());
        return new RolloutText(record, List.of(workload), causes()).render(first, style);
    }

    private List<String> causes() {
        return MissingReplicas.of(run, record, List.of(workload));
    }
}
