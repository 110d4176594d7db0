package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Verdict;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;

/** Runs one queue whose consumers are the replicas of the workload {@code worker}. */
final class ConsumerTrials {
    static final String KAFKA = "kafka: { partitions: 4, sessionTimeout: 10s }";
    static final String RABBITMQ = "rabbitmq: { prefetch: 1, heartbeat: 4s }";
    static final String UPDATE = "nodes.changes=[{ at: 20s, update: worker, with: { image: { name: next } } }]";

    static final String NO_ARRIVALS = "queues.orders.publish={ poisson: 0.000001/s }";

    private ConsumerTrials() {}

    static ScenarioText text(String orchestrator, String worker, String broker) {
        return new ScenarioText("test", """
            scenario: a test
            duration: 60s
            machines: { count: 2 }
            nodes: { orchestrator: %s, containers: { worker: { %s } } }
            queues:
              orders:
                %s
                publish: { constant: 5/s }
                consumers: { containers: worker, work: 100ms }
            measure: { warmup: 15s, trials: 1 }
            """.formatted(orchestrator, worker, broker));
    }

    /** Runs a trial, in which every law must hold. */
    static ProbedTrial run(String orchestrator, String worker, String broker, String... settings) {
        return lawful(ProbedTrial.of(text(orchestrator, worker, broker), settings));
    }

    /** Fails unless every law held; the deployment may be incomplete. */
    static ProbedTrial lawful(ProbedTrial trial) {
        assertThat(trial.record().verdicts())
                .filteredOn(verdict -> !verdict.name().equals("complete"))
                .hasSizeGreaterThan(3)
                .noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        return trial;
    }

    static List<String> warnings(String worker, String broker, String... settings) {
        return ScenarioRun.of(text("kubernetes", worker, broker), settings).loaded().remarks().stream()
                .map(Remark::toString)
                .toList();
    }

    /** Returns the times of the events with this text, in seconds. */
    static List<Double> times(ProbedTrial trial, String text) {
        return trial.record().timeline().stream()
                .filter(event -> event.text().contains(text))
                .map(event -> event.timeNanos() / 1e9)
                .toList();
    }
}
