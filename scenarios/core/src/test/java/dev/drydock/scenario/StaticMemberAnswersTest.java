package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import org.junit.jupiter.api.Test;

/** What a run says about static members of Kafka in pods that are updated. */
class StaticMemberAnswersTest {
    private static ScenarioRun updated(String kind) {
        return ScenarioRun.of(new ScenarioText("test.yaml", """
                scenario: a test
                duration: 90s
                machines: { count: 2 }
                nodes:
                  orchestrator: kubernetes
                  containers: { reader: { kind: %s, replicas: 2, start: 1s } }
                  changes: [ { at: 20s, update: reader } ]
                queues:
                  jobs:
                    kafka: { partitions: 4, groupInstanceId: true, sessionTimeout: 20s }
                    publish: { poisson: 10/s }
                    consumers: { containers: reader, work: 5ms }
                measure: { trials: 1 }
                answer: pause.max
                """.formatted(kind)));
    }

    @Test
    void theNewPodsOfADeploymentHaveNewNames() {
        ScenarioRun run = updated("replicated");

        assertThat(run.loaded().remarks())
                .singleElement()
                .asString()
                .contains("new names", "sessionTimeout, 20s", "kind: stateful");
        assertThat(Answer.of(run.run()).orElseThrow().replace('\u00a0', ' ')).contains("not back under the same name");
    }

    @Test
    void aStatefulSetGetsNoWarning() {
        assertThat(updated("stateful").loaded().remarks()).isEmpty();
    }
}
