package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is measured of a deployment depends on what happened in it, and on nothing else. */
class DeploymentMeasuresTest {
    @Test
    void theIntervalOfTheSeriesChangesNothing() {
        String crash = """
            duration: 30s
            machines: { count: 3, faults: [ { at: 22s, crash: m1 } ] }
            nodes: { orchestrator: kubernetes, containers: { web: { replicas: 3 } } }
            services: { api: { traffic: { arrivals: { poisson: 10/s } }, servers: { containers: web } } }
            """;
        TrialRecord usual = trial(crash);
        assertThat(usual.measures().get("web.serving.mean")).isCloseTo(1 - 8e9 / 3 / 30e9, within(1e-9));
        for (String interval : List.of("25s", "700ms")) {
            TrialRecord other = trial(crash + "measure: { interval: " + interval + " }");
            assertThat(other.measures()).isEqualTo(usual.measures());
            assertThat(other.traceHash()).isEqualTo(usual.traceHash());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        swarm      | replicas: 2  | { at: 0s, update: web }
        swarm      | kind: global | { at: 0s, update: web }
        swarm      | replicas: 0  | { at: 5s, update: web }, { at: 9s, update: web }
        kubernetes | replicas: 0  | { at: 5s, update: web }
        """)
    void anUpdateWithNothingToReplaceIsOverAtOnce(String orchestrator, String web, String changes) {
        TrialRecord record = changed(orchestrator, web, changes);
        assertThat(record.verdicts()).extracting(Verdict::status).containsExactly(Verdict.Status.HELD);
        assertThat(record.measures().get("web.rollout")).isLessThan(1e8);
        assertThat(record.censored()).isEmpty();
    }

    /** Scaling resets the status of an update that has replaced its tasks and only monitors them. */
    @Test
    void anUpdateOfSwarmEndsIfTheServiceIsScaledMeanwhile() {
        TrialRecord record = changed("swarm", "replicas: 1", "{ at: 5s, update: web }, { at: 9s, scale: web, to: 2 }");
        assertThat(record.verdicts()).extracting(Verdict::status).containsExactly(Verdict.Status.HELD);
        assertThat(record.measures().get("web.rollout")).isCloseTo(4e9, within(1e8));
    }

    private static TrialRecord changed(String orchestrator, String web, String changes) {
        return trial("""
            duration: 30s
            machines: { count: 2 }
            nodes: { orchestrator: %s, containers: { web: { %s } }, changes: [ %s ] }
            measure: { start: cold }
            """.formatted(orchestrator, web, changes));
    }
}
