package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;

/** One trial of a scenario, for the tests of probes. */
record ProbedTrial(TrialRecord record) {
    static ProbedTrial of(String text, String... settings) {
        return of(new ScenarioText("test", text), settings);
    }

    static ProbedTrial of(ScenarioText text, String... settings) {
        return new ProbedTrial(ScenarioRun.of(text, settings)
                .run()
                .variants()
                .getFirst()
                .trials()
                .getFirst());
    }

    double measure(String name) {
        assertThat(record.measures()).containsKey(name);
        return record.measures().get(name);
    }

    List<String> remarks() {
        return record.timeline().stream().map(TimelineEvent::text).toList();
    }

    List<String> broken() {
        return record.verdicts().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .map(Verdict::detail)
                .toList();
    }
}
