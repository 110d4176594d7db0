package dev.drydock.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.History;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class ConditionsTest {
    private static final String TAIL = "sojourn.p99 < 100ms";

    /** Judges five equal trials that report a p99, and in which a tenth of the successes took a given time. */
    private static Look judge(int requests, long p99Millis, long slowMillis, double lost, String... conditions) {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("x.yaml", """
            scenario: x
            services: { api: { traffic: { arrivals: { poisson: 1/s } }, balancer: { policy: random } } }
            expect: [%s]
            """.formatted(String.join(", ", conditions))));
        Runner runner = run.runnerOn(
                (scenario, seed, number) -> {
                    Histogram times = new Histogram(3);
                    times.recordValueWithCount(10_000_000, requests - requests / 10);
                    times.recordValueWithCount(slowMillis * 1_000_000, requests / 10);
                    var measures = new TreeMap<>(Map.of("sojourn.p99", p99Millis * 1e6, "lost", lost));
                    return new TrialOutcome(
                            new TrialRecord(
                                    number, seed, "ff", 1, 1, measures, List.of(), List.of(), List.of(), List.of()),
                            new History(List.of()),
                            new TreeMap<>(Map.of("sojourn", times)));
                },
                5);
        runner.run(1);
        return new Conditions(run.loaded().scenario().expect(), 0.01)
                .judge(runner.records().getFirst(), bound -> PointRuns.rulings(runner, bound));
    }

    @Test
    void aPercentileMustHoldOverAllTrialsTogether() {
        Look broken = judge(200, 50, 150, 0, TAIL);

        assertThat(judge(200, 50, 90, 0, TAIL).side()).isEqualTo(Side.MEETS);
        assertThat(broken.side()).isEqualTo(Side.BREAKS);
        assertThat(broken.reason()).isEqualTo("10 % late or lost");
        assertThat(broken.excess()).isBetween(8.99, 9.01);
        assertThat(broken.broken()).containsExactly(TAIL);
    }

    @Test
    void tooFewRequestsDoNotMeetAPercentile() {
        assertThat(judge(20, 50, 50, 0, TAIL).side()).isEqualTo(Side.UNDECIDED);
    }

    @Test
    void lostRequestsCountAgainstAPercentileUnlessTheyAreBounded() {
        assertThat(judge(200, 50, 50, 0.005, TAIL).side()).isEqualTo(Side.MEETS);
        assertThat(judge(200, 50, 50, 0.02, TAIL).side()).isEqualTo(Side.BREAKS);
        assertThat(judge(200, 50, 50, 0.02, TAIL, "lost < 5%").side()).isEqualTo(Side.MEETS);
    }

    @Test
    void lossesAreTheReasonOnlyIfTheBoundIsNot() {
        assertThat(judge(200, 50, 50, 0.4, TAIL).reason()).contains("% of requests");
        assertThat(judge(200, 150, 150, 0.4, TAIL).reason()).doesNotContain("% of requests");
    }
}
