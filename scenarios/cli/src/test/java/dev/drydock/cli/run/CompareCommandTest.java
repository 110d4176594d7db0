package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code drydock compare} from end to end, in one process. */
class CompareCommandTest {
    private static final String SCENARIO = """
            scenario: A few servers
            duration: 6s
            measure: { warmup: 1s, trials: 4 }
            services:
              api:
                traffic: { arrivals: { poisson: 320/s } }
                work: { exponential: 10ms }
                servers: { count: 4 }
                balancer: { policy: [random, two-choices] }
            """;

    @TempDir
    private Path folder;

    private Path scenario;
    private Path record;

    @BeforeEach
    void writeScenario() throws IOException {
        scenario = folder.resolve("few.yaml");
        record = folder.resolve("record");
        Files.writeString(scenario, SCENARIO);
    }

    private Done compare(Object... more) {
        List<Object> arguments = new ArrayList<>(List.of("compare", scenario, "--out", record));
        arguments.addAll(List.of(more));
        return drydock(arguments.toArray());
    }

    private static List<String> names(JsonNode comparison) {
        List<String> names = new ArrayList<>();
        comparison.path("ranking").forEach(row -> names.add(row.path("name").asString()));
        return names;
    }

    @Test
    void latencyMeansTheMeasuresThatAreRecordedAsSojourn() throws IOException {
        Files.writeString(scenario, SCENARIO + """
                answer: latency.p50
                expect: [ p99(latency) < 9s, api.latency.mean < 9s ]
                figures: { axes: { latency.p90: { label: Slow } } }
                """);
        Done done = compare("--measure=latency.p90", "--set=measure.precision={latency.mean: 90%}", "--no-report");

        assertThat(done.status()).as(done.toString()).isZero();
        assertThat(done.out()).contains("Ranked by latency, p90");
        assertThat(drydock("report", record, "--set=figures.axes={latency.p50: {to: 5%}}")
                        .err())
                .contains("must be a time");
        assertThat(compare("--measure=db.latency.p90").err()).contains("unknown service 'db'");
    }

    @Test
    @Tag("simulation")
    void theEndOfASweptKeyIsEnoughIfItIsUnique() {
        String counts = "--set=sweep.services.api.servers.count=[4, 5]";
        Done twice = compare(
                "--by=latency",
                "--set=sweep.network.latency=[1ms, 2ms]",
                "--set=sweep.services.api.balancer.latency=[1ms, 2ms]");

        assertThat(twice.status()).isEqualTo(2);
        assertThat(twice.err()).contains("several keys end in 'latency'", "network.latency", "balancer.latency");
        assertThat(compare("--by=unt", counts).status()).isEqualTo(2);
        assertThat(compare("--by=count", counts, "--trials=2", "--json").out()).contains("services.api.servers.count");
    }

    @Test
    @Tag("simulation")
    void thePoliciesAreRankedAndTheOracleRunsAlong() {
        Done done = compare();

        assertThat(done.status()).isZero();
        assertThat(done.out().lines())
                .anyMatch(line -> line.startsWith("  –   clairvoyant"))
                .anyMatch(line -> line.startsWith("  1 ★ two-choices"))
                .anyMatch(line -> line.startsWith("  2 "))
                .contains("Report: " + record.resolve("report.html"));
        assertThat(done.out()).contains("gap closed", "Ranked by latency, p99; lower is better.");
        assertThat(record.resolve("report.html")).content().contains(">Ranking</h2>");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            balancer: { policy: round-robin } | balancer: { blind: { policy: random }, wise: { policy: two-choices } }
            ''                                | balancer: { blind: { policy: random }, wise: { policy: two-choices } }
            balancer: { count: 2 }            | balancer.policy: { blind: random, wise: two-choices }
            """)
    void theValuesOfASweepThatSetsThePolicyAreRanked(String written, String swept) throws IOException {
        Files.writeString(
                scenario,
                SCENARIO.replace("balancer: { policy: [random, two-choices] }", written) + "sweep:\n  services.api."
                        + swept);

        JsonNode json = compare("--json", "--no-report").json();

        assertThat(json.path("variants")).hasSize(2);
        assertThat(names(json.path("comparisons").path(0))).containsExactly("wise", "blind");
    }

    @Test
    void policiesThatASweepWouldReplaceAreRefused() {
        Done done = compare(
                "--set",
                "sweep.services.api.balancer=[{ policy: random }, { policy: round-robin }]",
                "--policies",
                "random,two-choices");

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("the sweep of services.api.balancer sets the policy");
    }

    @Test
    @Tag("simulation")
    void expectationsDoNotApplyToAddedReferences() throws IOException {
        String listed = SCENARIO.replace("random, two-choices", "jsq, two-choices");
        Files.writeString(scenario, listed + "expect: [ sojourn.mean < 32ms ]");
        Done done = compare("--no-report");
        assertThat(done.status()).isZero();
        assertThat(done.out()).contains("The expectations do not apply to random and clairvoyant");
        assertThat(drydock("run", record, "--out", folder.resolve("again"), "--no-report")
                        .status())
                .isZero();
        assertThat(compare("--no-report", "--policies", "random,jsq").status()).isEqualTo(1);

        Files.writeString(scenario, listed + "expect: [ sojourn.mean < 1ms ]");
        assertThat(compare("--no-report").out())
                .containsIgnoringWhitespaces(
                        "was not met in any variant that it applies to", "2 of 4 variants: every check held")
                .doesNotContain("every expectation met");

        Files.writeString(scenario, listed.replace("jsq", "jsq, clairvoyant") + "expect: [ sojourn.mean < 1ms ]");
        assertThat(compare("--no-report", "--json").json().path("variants"))
                .extracting(variant -> variant.path("expectations").size())
                .containsExactly(1, 1, 1, 0);

        Files.writeString(scenario, SCENARIO + "expect: [ sojourn.mean < 32ms with random ]");
        assertThat(compare("--no-report", "--policies", "jsq,two-choices").status())
                .isEqualTo(1);
    }

    @Test
    @Tag("simulation")
    void theReportIsMadeAgainFromTheRecord() {
        String out = compare().out();

        assertThat(drydock("report", record).out()).isEqualTo(out);
    }

    @Test
    @Tag("simulation")
    void machinesGetAllOfIt() {
        JsonNode json = compare("--json", "--baseline", "random").json();
        JsonNode comparison = json.path("comparisons").path(0);

        assertThat(json.path("comparisons")).hasSize(1);
        assertThat(names(comparison)).containsExactly("clairvoyant", "two-choices", "random");
        assertThat(comparison.path("references").path(0).asString()).isEqualTo("clairvoyant");
        JsonNode best = comparison.path("ranking").path(1);
        assertThat(best.path("rank").asInt()).isEqualTo(1);
        assertThat(best.path("gapClosed").path("value").asDouble()).isBetween(0.1, 1.0);
        assertThat(best.path("againstBaseline").path("right").asString()).isEqualTo("random");
        assertThat(best.path("againstBaseline").path("difference").path("value").asDouble())
                .isNegative();
        assertThat(comparison.path("pairs")).hasSize(3);
        JsonNode variant = json.path("variants").path(0);
        assertThat(variant.path("percentiles").path("sojourn")).hasSizeGreaterThan(20);
        assertThat(variant.path("loads").path("api")).hasSize(4);
        assertThat(json.path("command").asString())
                .startsWith("drydock compare ")
                .endsWith("few.yaml --baseline random");
    }

    @Test
    void aReferenceThatRunsAlongChangesNothingForTheOthers() {
        JsonNode with = compare("--json", "--no-report").json().path("variants");
        JsonNode without = compare("--json", "--no-report", "--no-references", "--restart")
                .json()
                .path("variants");

        assertThat(with).hasSize(3);
        assertThat(without).hasSize(2);
        for (int i = 0; i < 2; i++) {
            assertThat(with.path(i).path("traceHash")).isEqualTo(without.path(i).path("traceHash"));
        }
    }

    @Test
    void policiesOfTheCommandLineReplaceTheFiles() {
        JsonNode json = compare(
                        "--json", "--no-report", "--policies", "jsq, power-of-d{d:3}", "--baseline", "power-of-d{d: 3}")
                .json();
        JsonNode comparison = json.path("comparisons").path(0);

        assertThat(names(comparison)).containsExactlyInAnyOrder("jsq", "power-of-d {d: 3}", "random", "clairvoyant");
        assertThat(comparison.path("references")).hasSize(2);
    }

    @Test
    @Tag("simulation")
    void eachCombinationOfASweepIsComparedByItself() {
        Done done = compare("--json", "--no-references", "--set", "sweep={services.api.servers.count: [4, 5]}");

        assertThat(done.json().path("comparisons")).hasSize(2);
        assertThat(done.json()
                        .path("comparisons")
                        .path(1)
                        .path("settings")
                        .path("services.api.servers.count")
                        .asString())
                .isEqualTo("5");
    }

    @Test
    @Tag("simulation")
    void protocolsAreComparedToo() throws IOException {
        Files.writeString(scenario, """
                scenario: Two protocols
                duration: 3s
                nodes: { group: { protocol: [raft, multi-paxos] } }
                workload: { arrivals: { poisson: 50/s } }
                measure: { trials: 3 }
                """);
        JsonNode comparison = compare("--json").json().path("comparisons").path(0);

        assertThat(names(comparison)).containsExactlyInAnyOrder("raft", "multi-paxos");
        assertThat(comparison.path("measure").asString()).isEqualTo("all.p99");
    }

    @Test
    @Tag("simulation")
    void oneTrialTellsNothingSoThereAreMore() {
        JsonNode json = compare("--json", "--no-report", "--set", "measure.trials=1", "--set", "duration=2s")
                .json();

        assertThat(json.path("trialsPlanned").asInt()).isEqualTo(20);
        assertThat(compare("--trials", "1").out()).contains("A single trial cannot exclude random differences");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --policies=randm,jsq                   | --policies: unknown policy 'randm'; did you mean 'random'?
            --policies=least-connections           | did you mean 'least-outstanding'?
            --policies=random,,jsq                 | --policies: expected a name, or a name with options such as power-of-d{d: 3}, found ''
            --measure=sojourn.p98                  | --measure: unknown measure 'sojourn.p98'; did you mean 'sojourn.p90'?
            --measure=utilisation                  | --measure: neither higher nor lower utilisation is better, so it cannot rank policies
            --measure=db.sojourn.p99               | --measure: unknown service 'db'; expected api
            --baseline=rondom                      | --baseline: 'rondom' is not compared; did you mean 'random'?
            --by=services.api.servers.count        | --by: this scenario does not have several values for 'services.api.servers.count'
            --policies=jsq --no-references         | has only one value, so there is nothing to compare; name several, such as --policies random,two-choices
            """)
    void whatIsWrongIsSaidInOneSentence(String options, String sentence) {
        Done done = compare((Object[]) options.split(" ", -1));

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains(sentence).hasLineCount(1);
        assertThat(record).doesNotExist();
    }

    @Test
    void aScenarioWithOneProtocolIsToldWhatToDo() throws IOException {
        Files.writeString(scenario, "scenario: One\nnodes: { group: { protocol: raft } }\n");

        assertThat(compare().err()).contains("the scenario must name several protocols");
        assertThat(compare("--policies", "random").err())
                .contains("--policies: this scenario must have a service with a balancer");
    }

    @Test
    void policiesAreListedWithTheirSourcesAndOptions() {
        assertThat(drydock("list", "policies", "--sources").out()).contains("two-choices", "Mitzenmacher");
        assertThat(drydock("list", "policy", "power-of-d").out())
                .contains("Source: ", "    d: 2 ", "    replacement: false ", "   # ");
        assertThat(drydock("list", "policy", "power-of").err()).contains("did you mean 'power-of-d'?");
        assertThat(drydock("list", "policy").status()).isEqualTo(2);
        assertThat(drydock("list", "measures", "x").status()).isEqualTo(2);
    }

    @Test
    void theOptionSuppliesAMissingPolicy() throws IOException {
        Files.writeString(scenario, SCENARIO.replaceAll(" *balancer.*\n", ""));

        assertThat(compare().err()).contains(":5:3: services.api: needs a policy");
        Done done = compare("--policies", "round-robin,jsq", "--no-references", "--no-report", "--json");
        assertThat(names(done.json().path("comparisons").path(0))).containsExactly("jsq", "round-robin");
    }
}
