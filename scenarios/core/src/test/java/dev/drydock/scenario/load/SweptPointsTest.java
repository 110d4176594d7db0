package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.report.comparison.Contest;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweptPointsTest {
    private static final String SERVICE = """
            scenario: x
            duration: 1s
            measure: { trials: 2 }
            services:
              api: { traffic: { arrivals: { poisson: 100/s } }, servers: { count: 4 }, balancer: { policy: random } }
            """;
    private static final String LISTED = "points: [ { COUNT: 2, RATE: 10/s }, { RATE: 40/s, COUNT: 8 } ]";
    private static final String NAMED = "points: { small: { COUNT: 2, RATE: 10/s }, large: { COUNT: 8, RATE: 40/s } }";

    private static ScenarioRun read(String sweep, String... settings) {
        String paths = sweep.replace("COUNT", "services.api.servers.count")
                .replace("RATE", "services.api.traffic.arrivals.poisson")
                .replace("POLICY", "services.api.balancer.policy");
        return ScenarioRun.of(new ScenarioText("x.yaml", SERVICE + "sweep: { " + paths + " }\n"), settings);
    }

    private static List<String> labels(ScenarioRun run) {
        return run.loaded().variants().stream().map(Variant::label).toList();
    }

    private static RunRecord compared(ScenarioRun run, String by) {
        return run.compared(new ComparisonChoices(by, null, null, null, true, 2))
                .run();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "network.latency: [1ms, 9ms]",
                "network.regions: { near: { roundTrip: { eu us: 9ms } }, far: { roundTrip: { eu us: 90ms } } }",
                "points: [ { network.loss: 1%, network.latency: 1ms }, { network.loss: 0%, network.latency: 9ms } ]",
                "services.api.servers.groups: { none: [], mixed: [ { count: 2, speed: 2 }, { count: 1 } ] }",
                "workload.arrivals.closed.clients: [1, 2]",
                "nodes.group.protocol: [raft, epaxos]"
            })
    void theResolvedScenarioHasTheSameVariants(String sweep) {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("x.yaml", """
                scenario: x
                nodes: { group: { protocol: raft, place: [eu, eu, us] }, raft: { heartbeat: 20ms } }
                workload: { timeout: 1s }
                services: { api: { traffic: { arrivals: { poisson: 100/s } }, balancer: { policy: random } } }
                sweep: { %s }
                """.formatted(sweep)));

        ScenarioRun again = ScenarioRun.of(new ScenarioText("y.yaml", run.resolved()));

        assertThat(again.loaded().variants()).isEqualTo(run.loaded().variants());
    }

    @Test
    void pointsAreOneDimensionBesideOtherKeys() {
        ScenarioRun run = read(LISTED + ", seed: [1, 2]");

        assertThat(labels(run))
                .containsExactly(
                        "seed: 1, count: 2, poisson: 10/s",
                        "seed: 2, count: 2, poisson: 10/s",
                        "seed: 1, count: 8, poisson: 40/s",
                        "seed: 2, count: 8, poisson: 40/s");
        assertThat(run.loaded().variants().getLast().scenario().services())
                .isEqualTo(read("COUNT: [8], RATE: [40/s]")
                        .loaded()
                        .variants()
                        .getFirst()
                        .scenario()
                        .services());
        assertThat(run.loaded().remarks()).isEmpty();
    }

    @Test
    void expectationsNameAPointOrItsValues() {
        Loaded loaded = read(NAMED, "expect=[errors < 1% with small, errors < 2% with count = 8]")
                .loaded();

        assertThat(loaded.variants())
                .extracting(variant ->
                        variant.expectations().stream().map(each -> each.text()).toList())
                .containsExactly(List.of("errors < 1%"), List.of("errors < 2%"));
    }

    @Test
    void theResolvedScenarioHasTheSameVariants() {
        ScenarioLoader loader = new ScenarioLoader(Protocols.builtIn());
        for (String sweep : List.of(LISTED, NAMED)) {
            Loaded loaded = read(sweep).loaded();

            assertThat(loader.load(new ScenarioText("y.yaml", loader.print(loaded.scenario())), List.of())
                            .variants())
                    .isEqualTo(loaded.variants());
        }
    }

    @Test
    void settingsReplaceAllPointsOrOneOrOneValue() {
        assertThat(labels(read(LISTED, "sweep.points=[{seed: 7}]"))).containsExactly("seed: 7");
        assertThat(labels(read(LISTED, "sweep.points[1].services.api.servers.count=9")))
                .containsExactly("count: 2, poisson: 10/s", "count: 9, poisson: 40/s");
        assertThat(labels(read("points: { a: { seed: 1 } }", "sweep.points.b={seed: 2}")))
                .containsExactly("point: a, seed: 1", "point: b, seed: 2");
    }

    @Test
    void whatChangesNothingGetsAWarning() {
        assertThat(read(LISTED, "services.api.servers.count=3").loaded().remarks())
                .extracting(Remark::key)
                .containsExactly("services.api.servers.count");
        assertThat(read(LISTED, "services.api.traffic.load=50%").loaded().remarks())
                .extracting(Remark::key)
                .containsExactly("services.api.traffic.arrivals.poisson");
        assertThat(read("points: { a: { about: one }, b: { about: two } }")
                        .loaded()
                        .remarks())
                .extracting(Remark::key)
                .containsExactly("sweep.points");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            points: []                                           | must be a list with at least one point
            points: 3                                            | must be a list with at least one point
            points: [ {} ]                                       | a point must be a map with a value for each of its keys
            points: { COUNT: [2, 4] }                            | , not a list
            points: [ { COUNT: } ]                               | has no value
            points: [ { COUNT: 2, seed: 1 }, { COUNT: 3 } ]      | this one lacks seed
            points: [ { COUNT: 2 }, { COUNT: 3, seed: 1 } ]      | the first does not set this one; add it to every point
            points: [ { seed: 2 }, { sead: 3 } ]                 | did you mean 'seed'?
            points: { a: { seed: 2 }, b: { seed: 2 } }           | this one repeats sweep.points.a
            points: [ { seed: 2 } ], seed: [1, 2]                | a key must be swept only once
            seed: [1, 2], points: [ { seed: 2 } ]                | a key must be swept only once
            COUNT: [1], points: [ { services.api.servers: {} } ] | write services.api.servers first
            points: [ { COUNT: 2 }, { COUNT: many } ]            | 'many'
            points: [ { monitor.trials: 2 } ]                    | all variants must have the same monitor
            """)
    void wrongPointsAreRefused(String sweep, String message) {
        assertThatThrownBy(() -> read(sweep).loaded())
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
    }

    @Test
    void pointsAreComparedAsAWhole() {
        assertThat(Contest.of(compared(read(LISTED), "services.api.servers.count")))
                .extracting(Contest::names)
                .containsExactly(List.of("count = 2, poisson = 10/s", "count = 8, poisson = 40/s"));
        assertThat(Contest.of(
                        compared(read("points: [ { POLICY: jsq, COUNT: 2 }, { POLICY: random, COUNT: 3 } ]"), null)))
                .extracting(Contest::names)
                .containsExactly(List.of("policy = jsq, count = 2", "policy = random, count = 3"));
    }

    @Test
    void namesReplaceTheValuesInLabels() {
        RunRecord run = compared(read(NAMED + ", seed: [1, 2]"), "points");

        assertThat(VariantNames.labels(run)).startsWith("point = small, seed = 1");
        assertThat(Contest.of(run))
                .extracting(contest -> contest.label() + ": " + contest.names())
                .containsExactly("seed = 1: [small, large]", "seed = 2: [small, large]");
    }
}
