package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Cause;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A balancer's limit on the requests at each server. Unless a test says otherwise, the rules are those of HAProxy 2.6.0:
 * {@code assign_server_and_queue} in {@code backend.c}, and {@code queue.c}.
 */
class MaxconnTest {
    /** Needs ten places. */
    private static final String STEADY = "traffic: { arrivals: { constant: 100/s } }, work: 99ms";

    private static final String RANDOM = "traffic: { arrivals: { poisson: 300/s } }, work: { exponential: 10ms }";
    private static final String ONE_KEY =
            "traffic: { arrivals: { constant: 100/s }, keys: { uniform: 1 } }, work: 25ms, servers: { count: 4 }";

    private static TrialRecord run(int seconds, String... keys) {
        TrialRecord record =
                trial("duration: %ds\nservices: { api: { %s } }".formatted(seconds, String.join(", ", keys)));
        assertThat(record.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        return record;
    }

    private static double of(TrialRecord record, String measure) {
        return record.measures().get(measure);
    }

    private static List<Long> requests(TrialRecord record) {
        return record.loads().stream().map(ServerLoad::requests).toList();
    }

    private static Cause cause(TrialRecord record) {
        assertThat(record.causes()).hasSize(1);
        return record.causes().getFirst().cause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"haproxy-leastconn", "round-robin", "weighted-round-robin", "random", "pick-first"})
    void oneQueueFeedsAllServersAsIfTheyWereTheCoresOfOne(String policy) {
        TrialRecord capped =
                run(10, RANDOM, "servers: { count: 4 }", "balancer: { maxconn: 1, policy: " + policy + " }");
        TrialRecord pooled = run(10, RANDOM, "servers: { count: 1, cores: 4 }", "balancer: { policy: random }");

        assertThat(of(capped, "sojourn.mean")).isCloseTo(of(pooled, "sojourn.mean"), within(1e3));
        assertThat(of(capped, "wait.mean")).isZero();
    }

    /** {@code get_server_rnd} returns no server if the drawn one is full. */
    @Test
    void haproxysRandomQueuesBesideServersWithRoom() {
        String servers = "servers: { count: 4 }";
        TrialRecord drawn = run(10, RANDOM, servers, "balancer: { maxconn: 1, policy: haproxy-random }");
        TrialRecord least = run(10, RANDOM, servers, "balancer: { maxconn: 1, policy: haproxy-leastconn }");

        assertThat(of(drawn, "sojourn.mean")).isGreaterThan(1.02 * of(least, "sojourn.mean"));
    }

    @Test
    void theQueueTimesOutAndTheCauseNamesTheLimitIfCoresAreIdle() {
        TrialRecord record = run(
                20,
                STEADY,
                "servers: { count: 2, cores: 8 }",
                "balancer: { policy: round-robin, maxconn: 3, queueTimeout: 200ms }");

        assertThat(of(record, "errors")).isCloseTo(0.39, within(0.02));
        assertThat(of(record, "sojourn.max")).isBetween(290e6, 300e6);
        assertThat(cause(record).key()).isEqualTo("balancer.maxconn");
        assertThat(cause(record).reason()).startsWith("they hit queueTimeout in the balancer's queue");
    }

    /** With nginx 1.22.1, a request that finds no server below {@code max_conns} fails at once. */
    @Test
    void withoutAQueueRequestsFailAtOnceAndFullCoresNeedMoreServers() {
        TrialRecord record = run(
                10,
                STEADY,
                "servers: { count: 2, cores: 4 }",
                "balancer: { policy: round-robin, maxconn: 4, queueTimeout: 0s }");

        assertThat(of(record, "errors")).isCloseTo(0.2, within(0.01));
        assertThat(of(record, "sojourn.max")).isCloseTo(99e6, within(1e6));
        assertThat(cause(record).key()).isEqualTo("servers.count");
    }

    @Test
    void eachBalancerCountsForItselfAndZeroIsNoLimit() {
        String servers = "servers: { count: 1, cores: 16 }";
        String balancer = "balancer: { policy: random, queueTimeout: 0s, assign: round-robin, maxconn: %d, count: %d }";

        assertThat(of(run(5, STEADY, servers, balancer.formatted(5, 1)), "errors"))
                .isCloseTo(0.5, within(0.02));
        assertThat(of(run(5, STEADY, servers, balancer.formatted(5, 2)), "errors"))
                .isZero();
        assertThat(of(run(5, STEADY, servers, balancer.formatted(0, 1)), "errors"))
                .isZero();
    }

    /** HAProxy 3.4.0, {@code hash-preserve-affinity} in {@code configuration.txt}. */
    @Test
    void aKeyWaitsForItsServerUnlessItsAffinityEndsAtMaxconn() {
        String balancer = "balancer: { policy: ring-hash, maxconn: 1, queueTimeout: 100ms, hashPreserveAffinity: %s }";
        TrialRecord always = run(10, ONE_KEY, balancer.formatted("always"));
        TrialRecord spilling = run(10, ONE_KEY, balancer.formatted("maxconn"));

        assertThat(requests(always)).filteredOn(count -> count > 0).hasSize(1);
        assertThat(of(always, "errors")).isCloseTo(0.6, within(0.02));
        assertThat(cause(always).key()).isEqualTo("balancer.hashPreserveAffinity");
        assertThat(requests(spilling)).filteredOn(count -> count > 0).hasSize(3);
        assertThat(of(spilling, "errors")).isZero();
    }

    @Test
    void backupsStayInReserveWhileOtherServersAreOnlyFull() {
        TrialRecord record = run(
                3,
                STEADY,
                "servers: { groups: [{ count: 1, cores: 8 }, { count: 1, backup: true }] }",
                "balancer: { policy: round-robin, maxconn: 5, queueTimeout: 1s, health: { active: {} } }");

        assertThat(requests(record).getLast()).isZero();
    }

    /** {@code srv_dynamic_maxconn}. Without its limit, the policy would give the idle newcomer every request that has waited. */
    @Test
    void theLimitOfANewServerGrowsDuringItsSlowStart() {
        String servers = "servers: { count: 2, cores: 16, faults: [{ at: 0s, for: 10s, drain: s2 }] }";
        String load = "traffic: { arrivals: { constant: 300/s } }, work: 100ms";
        TrialRecord record = run(
                12,
                load,
                servers,
                "balancer: { policy: haproxy-leastconn, maxconn: 10, queueTimeout: 50ms, health: { slowStart: { window: 10s } } }");

        assertThat(requests(record).getFirst()).isBetween(1190L, 1220L);
        assertThat(requests(record).getLast()).isBetween(15L, 30L);
    }

    @Test
    void anAnswerAboutTheWaitAtServersAddsThatInTheBalancer() throws Mistakes {
        String scenario = "duration: 1s\nanswer: wait.mean\nservices: { api: { " + RANDOM
                + ", servers: { count: 4 }, balancer: { policy: random, maxconn: %d } } }";

        assertThat(answer(scenario.formatted(1)))
                .contains("at servers was 0 s")
                .containsPattern("wait in the balancer was [\\d.]+ ms");
        assertThat(answer(scenario.formatted(1000))).doesNotContain("wait in the balancer");
    }

    private static String answer(String scenario) throws Mistakes {
        return Answer.of(ScenarioRun.of(new ScenarioText("s", "scenario: s\n" + scenario), "measure.trials=2")
                        .run())
                .orElseThrow();
    }

    static Stream<String> policies() {
        return InlineTrials.PROTOCOLS.policies().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("policies")
    void noServerHoldsMoreAndNoRequestIsForgotten(String policy) {
        TrialRecord record = run(
                3,
                "traffic: { arrivals: { poisson: 400/s }, keys: { uniform: 9 } }, work: { exponential: 10ms }",
                "servers: { queue: 1, groups: [{ count: 3 }, { count: 1, weight: 3 }], faults: [{ at: 500ms, for: 500ms, drain: s1 },"
                        + " { at: 1s, for: 300ms, crash: s2 }, { at: 2s, for: 200ms, drain: all }] }",
                "caller: { timeout: 80ms, retries: { most: 1 }, hedge: { after: 20ms, tied: true } }",
                "balancer: { maxconn: 2, queueTimeout: 50ms, policy: " + policy + " }");

        assertThat(record.causes())
                .isNotEmpty()
                .noneMatch(each -> each.cause().name().startsWith("no-room"));
        assertThat(record.measures().getOrDefault("unfinished", 0.0)).isZero();
    }

    @Test
    void refusesWhatHasALimitOrAnOrderOfItsOwn() {
        assertThatThrownBy(() -> run(1, STEADY, "balancer: { policy: random, maxconn: 5, connections: {} }"))
                .hasMessageContaining("replace maxconn by connections.size");
        assertThatThrownBy(() -> run(
                        1,
                        STEADY,
                        "servers: { count: 3 }, fanOut: { count: 2 }, balancer: { policy: random, maxconn: 5 }"))
                .hasMessageContaining("set fanOut.spread to by-policy");
    }
}
