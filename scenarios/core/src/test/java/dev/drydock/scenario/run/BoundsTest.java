package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds.Cause;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that a bound must pass, on services whose right answers follow from arithmetic. */
class BoundsTest {
    /** Gets 60/s and can serve 50/s. */
    private static final String OVERLOADED = """
          api: { traffic: { arrivals: { poisson: 60/s } }, work: 20ms, balancer: { policy: random } }
        """;

    /** No request waits. Of the work, e^-4 = 1.8 % outlasts the timeout, and e^-3 = 5 % takes more than 60 ms. */
    private static final String TIMES_OUT = """
          api:
            traffic: { arrivals: { poisson: 400/s } }
            work: { exponential: 20ms }
            servers: { cores: 100 }
            balancer: { policy: random }
            caller: { timeout: 80ms }
        """;

    /** The first is healthy; the second is slower, and fails 6 %. */
    private static final String TWO = """
          front: { traffic: { arrivals: { constant: 100/s } }, work: 1ms, balancer: { policy: random } }
          admin:
            traffic: { arrivals: { constant: 50/s } }
            work: 9ms
            servers: { faults: [ { errors: all, share: 6% } ] }
            balancer: { policy: random }
        """;

    private static RunRecord run(String services, String expect) {
        return ScenarioRun.of(new ScenarioText(
                        "x.yaml",
                        "scenario: x\nduration: 20s\nmeasure: { trials: 4 }\nexpect: [" + expect + "]\nservices:\n"
                                + services))
                .run();
    }

    private static Expectation first(String services, String expect) {
        return all(services, expect).getFirst();
    }

    private static List<Expectation> all(String services, String expect) {
        return run(services, expect).variants().getFirst().expectations();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sojourn.p99 < 1m                    | BROKEN    | BACKLOG
        errors < 1%                         | BROKEN    | BACKLOG
        lost = 0                            | BROKEN    | BACKLOG
        sojourn.mean < 100ms                | BROKEN    | VALUE
        goodput > 45/s                      | UNDECIDED | BACKLOG
        sojourn.mean > 100ms                | HELD      | VALUE
        overloaded = 100%                   | HELD      | VALUE
        goodput > 45/s, overloaded = 100%   | HELD      | VALUE
        errors < 1%, overloaded <= 100%     | HELD      | VALUE
        errors < 1%, recovered = 0          | HELD      | VALUE
        errors < 1%, overloaded < 50%       | BROKEN    | BACKLOG
        """)
    void noDemandIsMetWithoutASteadyStateUnlessTheScenarioExpectsThat(String expect, Status status, Cause cause) {
        Expectation judged = first(OVERLOADED, expect);

        assertThat(judged.status()).isEqualTo(status);
        assertThat(judged.grounds().cause()).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sojourn.p99 < 1s                    | BROKEN | LOST
        sojourn.max < 1s                    | BROKEN | LOST
        sojourn.p95 < 56ms                  | BROKEN | LATE
        sojourn.p95 < 66ms                  | HELD   | VALUE
        sojourn.mean < 30ms                 | HELD   | VALUE
        sojourn.p99 < 1s, errors < 3%       | HELD   | VALUE
        sojourn.p99 < 1s, errors < 1%       | BROKEN | LOST
        sojourn.p95 < 56ms, errors < 3%     | HELD   | VALUE
        """)
    void aPercentileCountsLostRequestsUnlessTheyHaveABoundOfTheirOwn(String expect, Status status, Cause cause) {
        Expectation judged = first(TIMES_OUT, expect);

        assertThat(judged.status()).as(judged.detail()).isEqualTo(status);
        assertThat(judged.grounds().cause()).isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        errors < 1%             | BROKEN | admin.errors       | in admin, mean
        sojourn.mean < 5ms      | BROKEN | admin.sojourn.mean | in admin, mean
        sojourn.p99 < 1s        | BROKEN | admin.sojourn.p99  | in admin, measured
        errors < 10%            | HELD   | admin.errors       | also holds in front
        front.errors < 1%       | HELD   | errors             | mean 0
        goodput > 90/s          | HELD   | goodput            | in front, mean
        sojourn.mean > 5ms      | BROKEN | sojourn.mean       | in front, mean
        """)
    void aBoundWithoutANameCoversAllServicesOrSaysWhich(String expect, Status status, String measure, String words) {
        Expectation judged = first(TWO, expect);

        assertThat(judged.status()).isEqualTo(status);
        assertThat(judged.grounds().measure()).isEqualTo(measure);
        assertThat(judged.detail()).contains(words);
    }

    @Test
    void aBoundOnTheLossesOfOneServiceDoesNotExcuseThoseOfAnother() {
        assertThat(first(TWO, "sojourn.p99 < 1s, front.errors < 10%").status()).isEqualTo(Status.BROKEN);
        assertThat(first(TWO, "sojourn.p99 < 1s, errors < 10%").status()).isEqualTo(Status.HELD);
    }

    @Test
    void aServiceThatLosesEveryRequestBreaksAPercentileAlthoughItHasNone() {
        Expectation judged = first(TWO.replace("6%", "100%"), "sojourn.p50 < 1s");

        assertThat(judged.status()).isEqualTo(Status.BROKEN);
        assertThat(judged.detail()).startsWith("in admin, 100");
    }

    @Test
    void theFirstLineNamesTheServiceThatBrokeABound() {
        assertThat(Answer.of(run(TWO, "errors < 1%")).orElseThrow())
                .startsWith("In `admin`, ")
                .contains("expected: less than 1");
    }

    @Test
    void aBoundOnAHealthyServicePassesButTheOverloadOfAnotherIsSaidOnce() {
        RunRecord run = run(TWO + OVERLOADED, "front.errors < 1%");

        assertThat(RunOutcome.word(run)).isEqualTo("Passed.");
        assertThat(RunOutcome.sentence(run, true)).endsWith("No steady state was reached in api.");
        assertThat(run.warnings()).isEmpty();
    }

    @Test
    void theLastLineSaysHowCloseItWasUnlessTheRunFailsAnyway() {
        double mean = first(TIMES_OUT, "errors < 100%").grounds().mean().value();
        String met = "errors < " + (100 * mean + 0.02) + "%";
        String missed = "errors < " + (100 * mean - 0.02) + "%";

        assertThat(RunOutcome.sentence(run(TIMES_OUT, met), true))
                .contains("`" + met + "` is too close to call: the result was", "--trials");
        assertThat(RunOutcome.sentence(run(TIMES_OUT, missed), true)).contains("`" + missed + "` is too close to call");
        assertThat(RunOutcome.sentence(run(TIMES_OUT, "errors < 10%"), true)).doesNotContain("close");
        assertThat(RunOutcome.sentence(run(TIMES_OUT, missed + ", goodput > 1000/s"), true))
                .doesNotContain("close");
    }
}
