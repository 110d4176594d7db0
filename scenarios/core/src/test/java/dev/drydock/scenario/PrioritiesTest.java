package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.ServerLoad;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.load.ScenarioLoader;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Backup servers and priorities. The first group has four servers, the second two. */
class PrioritiesTest {
    private static final String CHECKS = "health: { active: { interval: 100ms, timeout: 50ms } }";

    private static String scenario(String second, String faults, String balancer, String more) {
        return """
            duration: 4s
            measure: { warmup: 2s }
            services:
              api:
                traffic: { arrivals: { constant: 1000/s } }
                work: 100us
                servers: { groups: [ { count: 4 }, { count: 2, %s } ], faults: [ %s ] }
                balancer: { %s }
                %s
            """.formatted(second, faults, balancer, more);
    }

    /** Numbers of requests would include health checks. */
    private static double shareOfSecond(TrialRecord record) {
        return record.loads().stream()
                        .skip(4)
                        .mapToDouble(ServerLoad::utilisation)
                        .sum()
                / 0.1;
    }

    static Set<String> policies() {
        return InlineTrials.PROTOCOLS.policies().keySet();
    }

    @ParameterizedTest
    @MethodSource("policies")
    void halfOfAPriorityKeepsSeventyPercent(String policy) {
        TrialRecord record =
                trial(scenario("priority: 1", "{ at: 1s, crash: [s1, s2] }", "policy: " + policy + ", " + CHECKS, ""));

        assertThat(shareOfSecond(record)).isCloseTo(0.3, within(0.04));
        assertThat(record.measures().get("errors")).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            priority: 1  | crash: s1                       | 0
            priority: 1  | crash: [s1, s2, s3]             | 0.65
            priority: 1  | drain: [s1, s2, s3]             | 0
            priority: 1  | drain: [s1, s2, s3, s4]         | 1
            backup: true | crash: [s1, s2, s3]             | 0
            backup: true | crash: [s1, s2, s3, s4]         | 1
            backup: true | crash: [s1, s2, s3, s4, s5]     | 1
            backup: true | crash: [s1, s2, s3, s4], for: 500ms | 0
            """)
    void trafficMovesWithHealthAndWithTheList(String second, String fault, double share) {
        TrialRecord record = trial(scenario(second, "{ at: 1s, " + fault + " }", "policy: round-robin, " + CHECKS, ""));

        assertThat(shareOfSecond(record)).isCloseTo(share, within(share % 1 == 0 ? 0.001 : 0.04));
        assertThat(record.measures()).containsEntry("errors", 0.0).containsEntry("panic", 0.0);
    }

    @Test
    void withoutAHealthyBackupTheOthersPanic() {
        TrialRecord record = trial(scenario(
                "backup: true", "{ at: 1s, crash: [s1, s2, s3, s5, s6] }", "policy: round-robin, " + CHECKS, ""));

        assertThat(record.measures()).containsEntry("errors", 0.75).containsEntry("panic", 1.0);
    }

    @Test
    void aRetryGoesToABackupOnceAllOthersWereTried() {
        String retries = "caller: { retries: { most: 4 } }";
        String policy = "policy: weighted-round-robin";

        assertThat(shareOfSecond(trial(scenario("backup: true", "{ crash: [s1, s2, s3, s4] }", policy, retries))))
                .isCloseTo(1, within(0.001));
        assertThat(shareOfSecond(trial(scenario("backup: true", "{ crash: [s1, s2, s3] }", policy, retries))))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"pick-first", "round-robin"})
    void aGrpcClientFallsBackWhenItCannotConnect(String policy) {
        TrialRecord record = trial(scenario(
                "backup: true",
                "{ at: 1s, crash: [s1, s2, s3, s4] }",
                "policy: " + policy + ", connections: { mode: client }",
                ""));

        assertThat(shareOfSecond(record)).isCloseTo(1, within(0.001));
    }

    @Test
    void warnsIfNothingTakesTheOthersOut() {
        assertThat(remarks("policy: random")).contains("groups[1].backup leaves these servers idle");
        assertThat(remarks("policy: random, " + CHECKS)).isEqualTo("[]");
    }

    private static String remarks(String balancer) {
        return new ScenarioLoader(InlineTrials.PROTOCOLS)
                .load(InlineTrials.text(scenario("backup: true", "", balancer, "")), List.of())
                .remarks()
                .toString();
    }

    @Test
    void aBackupHasNoPriority() {
        assertThatThrownBy(() -> trial(scenario("backup: true, priority: 1", "", "policy: random", "")))
                .hasMessageContaining("remove 'priority' or 'backup'");
    }
}
