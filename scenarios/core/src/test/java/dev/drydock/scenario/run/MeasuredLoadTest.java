package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.RunRecord;
import dev.drydock.report.JsonReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasuredLoadTest {
    /** M/M/1, whose latency at 40/s is exponential with a mean of 1/60 s. */
    private static final String QUEUE = """
            scenario: One server
            duration: 90s
            measure: { trials: 2, warmup: 1s }
            services:
              api:
                traffic: { arrivals: { poisson: 70/s } }
                balancer: { policy: random }
                work: { exponential: 10ms }
            """;

    private static final String MEASURED =
            "services.api.measured={ rate: 40/s, mean: 16.7ms, p50: 11.6ms, p99: 76.8ms }";

    private static RunRecord run(String text, String... settings) {
        return ScenarioRun.of(new ScenarioText("a.yaml", text), settings).run();
    }

    @Test
    void theFileIsSimulatedAtTheMeasuredLoadWithoutWhatIfs() {
        RunRecord run = run(
                QUEUE + "    servers: { faults: [{ at: 2s, slow: s1, factor: 2 }] }\n",
                MEASURED,
                "services.api.servers.cores=4");
        assertThat(run.measured().getFirst().worst().error()).isStrictlyBetween(0.0, 0.04);
        assertThat(run.measured().getFirst().perSecond()).isBetween(39.0, 41.0);
        assertThat(JsonReport.of(run, null))
                .contains("\"agrees\" : true", "76.8 ms / ")
                .doesNotContain("fits poorly");
    }

    @Test
    void aDifferenceIsPartOfTheAnswer() {
        RunRecord run = run(QUEUE.replace("10ms", "5ms"), MEASURED);
        assertThat(Answer.of(run).orElseThrow()).contains("The model fits poorly: at the measured load, api has a");
    }

    @Test
    void aMeasurementNeedsALoadAndALatency() {
        assertThatThrownBy(() -> run(QUEUE, "services.api.measured={ p50: 1ms }"))
                .hasMessageContaining("add measured.rate");
        assertThatThrownBy(() -> run(QUEUE, "services.api.measured={ rate: 1/s }"))
                .hasMessageContaining("add mean, p50 or p99");
    }

    @Test
    void latenciesAsWorkGetAWarningIfRequestsWaitAgain(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("latency.prom"), "t_seconds_bucket{le=\"0.02\"} 9\nt_seconds_bucket{le=\"+Inf\"} 9\n");
        String text = QUEUE.replace("exponential: 10ms", "empirical: '" + file + "'");
        assertThat(run(text).warnings().getFirst())
                .contains("counts waiting twice", "drydock import " + file + " --rate");
        assertThat(run(text, "services.api.servers.cores=4").warnings()).noneMatch(each -> each.contains("twice"));
    }
}
