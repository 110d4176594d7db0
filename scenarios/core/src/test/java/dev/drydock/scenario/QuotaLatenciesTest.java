package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Latencies of a pool of threads in a container, beside those of an independent model and of queueing theory. */
class QuotaLatenciesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static Map<String, Double> run(
            String cores, String limit, String arrivals, double rate, String work, String servers) throws Mistakes {
        String text = """
                scenario: a test
                duration: %ds
                measure: { warmup: 5s }
                machines: { count: 1, cpu: %s }
                nodes:
                  orchestrator: kubernetes
                  containers: { web: { replicas: 1, cpu: 0.1%s } }
                services:
                  api:
                    traffic: { arrivals: { %s: %s/s } }
                    work: %s
                    servers: { containers: web, %s }
                """.formatted(
                        (long) Math.min(100_000 / rate, 20_000),
                        cores,
                        limit == null ? "" : ", cpuLimit: " + limit,
                        arrivals,
                        rate,
                        work,
                        servers);
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", text), List.of())
                .scenario();
        TrialRecord record = Trials.run(scenario.trial(PROTOCOLS), 1, 1).record();
        assertThat(record.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        return record.measures();
    }

    /** The figures, in ms, are those of a separate program with the same rules, which was within 10 % of real containers. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "2, 0.2,   1, 10ms, 1, 10.1, 10.0, 10.0, 10.5",
        "2, 0.2, 0.5, 50ms, 1,  182,  176,  210,  381",
        "2,   1,   5, 10ms, 8, 10.0, 10.0, 10.0, 10.0",
        "2, 0.5,  40, 10ms, 1, 30.7, 13.8, 77.3,  186",
        "2, 0.5,  40, 10ms, 8, 35.5, 10.0,  109,  251",
        "1,    ,  80, 10ms, 8, 45.4, 36.6, 88.9,  149"
    })
    void areThoseOfTheRules(
            String cores,
            String limit,
            double rate,
            String work,
            int threads,
            double mean,
            double p50,
            double p90,
            double p99)
            throws Mistakes {
        Map<String, Double> measures = run(cores, limit, "poisson", rate, work, "cores: " + threads);

        assertThat(measures.get("sojourn.mean") / 1e6).isCloseTo(mean, withinPercentage(10));
        assertThat(measures.get("sojourn.p50") / 1e6).isCloseTo(p50, withinPercentage(10));
        assertThat(measures.get("sojourn.p90") / 1e6).isCloseTo(p90, withinPercentage(10));
        assertThat(measures.get("sojourn.p99") / 1e6).isCloseTo(p99, withinPercentage(10));
    }

    @Test
    void workThatNeedsExactlyTheQuotaIsNotThrottled() throws Mistakes {
        Map<String, Double> measures = run("2", "0.1", "constant", 5, "10ms", "cores: 1");

        assertThat(measures.get("web.throttled")).isZero();
    }

    /** With exponential work, every order that ignores the size of jobs has the mean of M/M/1: here 20 ms / (1 - 0.6). */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "fifo, 1",
        "fifo, 4",
        "lifo, 3",
        "preemptive-lifo, 1",
        "preemptive-lifo, 3",
        "processor-sharing, 1",
        "processor-sharing, 4"
    })
    void threadsOnHalfACoreAreOneSlowServer(String discipline, int threads) throws Mistakes {
        Map<String, Double> measures = run(
                "0.5",
                null,
                "poisson",
                30,
                "{ exponential: 10ms }",
                "cores: " + threads + ", discipline: " + discipline);

        assertThat(measures.get("sojourn.mean") / 1e6).isCloseTo(50, withinPercentage(4));
    }
}
