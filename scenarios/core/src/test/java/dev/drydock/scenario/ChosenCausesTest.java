package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cause that an answer chooses depends on what happened, not on how the scenario is written. */
class ChosenCausesTest {
    private static final Pattern CHOICE = Pattern.compile("\\(([^()]*)\\)");
    private static final Pattern MILLIS = Pattern.compile("(\\d+)ms");

    /**
     * Each paragraph has the name and the key of the cause, and then a scenario. One of (a|b) is drawn at random, and a
     * harmless fault can take the place of a $.
     */
    private static final String FAMILIES = """
            timeout-api-queue connections.mode
            services: { api: { traffic: { arrivals: { poisson: (40|60)/s } }, work: 50ms, servers: { count: (4|6), faults: [ $ ] }, caller: { timeout: (500|1500)ms }, balancer: { policy: (haproxy-leastconn|round-robin), connections: { connectTimeout: 1000ms } } } }
            expect: [ errors < 1% ]

            api-queue connections.maxAge
            services: { api: { traffic: { arrivals: { poisson: (44|50)/s } }, work: 50ms, servers: { count: 3, faults: [ $ { at: 1000ms, for: 1500ms, crash: (s1|s2|s3) } ] }, balancer: { policy: round-robin, count: 6, health: { active: { interval: 200ms, timeout: 60000ms } }, connections: { protocol: grpc } } } }
            expect: [ sojourn.p50 < 60ms ]

            api-queue balancer.policy
            services: { api: { traffic: { arrivals: { poisson: (110|120)/s } }, work: { exponential: 50ms }, servers: { count: 8, faults: [ $ ] }, balancer: { policy: random } } }
            expect: [ sojourn.(mean|p90|p99) < 60ms ]

            api-queue
            services: { api: { traffic: { arrivals: { poisson: (25|30)/s } }, work: 20ms, servers: { faults: [ $ ] }, balancer: { policy: random } } }
            expect: [ sojourn.(p95|p99) < 25ms ]

            timeout-api-queue servers.count
            services: { api: { traffic: { arrivals: { poisson: (50|60)/s } }, work: 50ms, servers: { count: 4, faults: [ $ { at: 1000ms, crash: [s1, s2] } ] }, caller: { timeout: 1500ms }, balancer: { policy: round-robin, health: { active: { interval: 100ms, timeout: 60000ms } } } } }
            expect: [ errors < 1% ]

            api-maxconn balancer.maxconn
            services: { api: { traffic: { arrivals: { poisson: (36|38)/s } }, work: { exponential: 50ms }, servers: { count: 2, cores: (4|8), faults: [ $ ] }, balancer: { policy: haproxy-leastconn, maxconn: 1 } } }
            expect: [ sojourn.mean < 55ms ]

            crashed-server balancer.health
            services: { api: { traffic: { arrivals: { poisson: 30/s } }, work: 5ms, servers: { count: (3|6), faults: [ $ { at: (2500|6000)ms, crash: (s2|1 of all) } ] }, balancer: { policy: (random|round-robin) } } }
            answer: errors

            crashed-server servers.count
            services: { api: { traffic: { arrivals: { poisson: 30/s } }, work: 5ms, servers: { faults: [ $ { at: (2500|6000)ms, for: 3000ms, crash: s1 } ] }, balancer: { policy: random } } }
            answer: errors

            timeout-api-queue holdsCore
            services:
              api: { traffic: { arrivals: { poisson: 40/s } }, work: 2ms, holdsCore: true, servers: { cores: (4|6) }, caller: { timeout: 1000ms }, calls: [ { service: cache }, { service: store } ], balancer: { policy: random } }
              cache: { work: 1ms, servers: { faults: [ $ ] }, balancer: { policy: random } }
              store: { work: 20ms, servers: { cores: 9, faults: [ { at: (4000|5500)ms, for: 5000ms, pause: all } ] }, balancer: { policy: random } }
            expect: [ api.errors < 1% ]

            erring-server servers.faults
            services: { api: { traffic: { arrivals: { poisson: 30/s } }, work: 5ms, servers: { count: (2|4), faults: [ $ { errors: all, share: (10|30)% } ] }, balancer: { policy: random } } }
            answer: errors

            api-queue connections.connectCost
            services: { api: { traffic: { arrivals: { poisson: 28/s } }, work: 20ms, servers: { count: 2, faults: [ $ ] }, balancer: { policy: round-robin, connections: { mode: http-proxy, protocol: http1, maxRequests: 1, connectCost: (30|40)ms } } } }
            expect: [ sojourn.(mean|p50) < 30ms ]

            consumer-crashed sessionTimeout
            queues: { api: { kafka: { partitions: (3|6), sessionTimeout: (6500|8000)ms }, publish: { poisson: 20/s }, consumers: { count: 3, work: 10ms, faults: [ $ { at: 4000ms, crash: (s1|s3) } ] } } }
            expect: [ sojourn.(mean|p99) < 100ms ]

            finding-node workload.timeout
            nodes: { group: { protocol: (raft|multi-paxos), count: (3|5) } }
            workload: { arrivals: { poisson: 10/s }, timeout: (2500|4000)ms }
            faults: [ $ { at: 3000ms, for: 6000ms, crash: leader } ]
            expect: [ outage < 1500ms ]
            """;

    static List<String> generated() {
        Random random = new Random(10);
        return Stream.of(FAMILIES.split("\n\n", -1))
                .flatMap(family -> Stream.of(family, family))
                .map(family -> CHOICE.matcher(family)
                        .replaceAll(found ->
                                OperationCausesTest.any(random, found.group(1).split("\\|", -1))))
                .toList();
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("generated")
    void spellingNamesAndHarmlessFaultsChangeNothing(String paragraph) {
        String cause = paragraph.split("\n", 2)[0];
        String scenario = paragraph.split("\n", 2)[1];

        assertThat(chosen(scenario)).isEqualTo(cause);
        assertThat(chosen(spelled(
                        scenario,
                        millis -> millis > 1000 ? millis / 1000 + "s" + millis % 1000 + "ms" : millis / 1e3 + "s")))
                .as("in another spelling")
                .isEqualTo(cause);
        assertThat(chosen(renamed(scenario))).as("with other names").isEqualTo(renamed(cause));
        assertThat(chosen(scenario.replace("$", "{ at: 2s, for: 10s, slow: all, factor: 1.001 },")))
                .as("with a harmless fault")
                .isEqualTo(cause);
    }

    @Test
    void aServerIsNamedOnlyIfItIsTheSameInAllTrials() {
        String scenario =
                "services: { api: { traffic: { arrivals: { poisson: 10/s } }, work: 5ms, balancer: { policy: random },"
                        + " servers: { count: 6, faults: [ { at: 3s, crash: %s } ] } } }";

        assertThat(reason(run(scenario.formatted("1 of all"), 6)))
                .contains("a crashed server")
                .doesNotContainPattern("s\\d");
        assertThat(reason(run(scenario.formatted("s4"), 6))).contains("s4");
    }

    @Test
    void onlyAnAnswerWithoutAFailedBoundNamesTheKeyOfItsCause() {
        String scenario =
                "services: { api: { traffic: { arrivals: { poisson: 10/s } }, work: 5ms, balancer: { policy: random },"
                        + " servers: { count: 2, faults: [ { at: 3s, crash: s1 } ] } } }\n";
        RunRecord failed = run(scenario + "expect: [ errors < 1% ]", 2);

        assertThat(Answer.of(failed).orElseThrow()).endsWith("the crashed server s1.");
        assertThat(reason(failed)).endsWith("s1 (balancer.health: not set)");
        assertThat(Answer.of(run(scenario + "answer: errors", 2)).orElseThrow())
                .contains("they went to the crashed server s1 (`balancer.health` is not set)");
    }

    private static String reason(RunRecord run) {
        return run.variants().getFirst().causes().getFirst().cause().reason();
    }

    private static String spelled(String scenario, IntFunction<String> time) {
        return MILLIS.matcher(scenario).replaceAll(found -> time.apply(Integer.parseInt(found.group(1))));
    }

    /** The new names are words that causes use themselves. */
    private static String renamed(String text) {
        return text.replace("api", "frozen").replace("store", "rebalance").replace("cache", "crashed");
    }

    private static String chosen(String scenario) {
        return Answer.selection(run(scenario.replace("$", ""), 2))
                .cause()
                .map(cause -> (cause.subject() + " " + cause.key()).strip())
                .orElse("none");
    }

    private static RunRecord run(String scenario, int trials) {
        return ScenarioRun.of(InlineTrials.text("duration: 20s\nmeasure: { trials: " + trials + " }\n" + scenario))
                .run();
    }
}
