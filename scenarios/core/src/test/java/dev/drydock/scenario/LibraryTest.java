package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.Trial;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.trial.Trials;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Every ready-made scenario is valid, matches the schema, can be printed and read back, and meets its expectations. */
class LibraryTest {
    /** The length of each answer. */
    private static final List<Integer> WORDS = new CopyOnWriteArrayList<>();

    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(JsonMapper.builder().build().writeValueAsString(ScenarioKeys.schema(PROTOCOLS)));

    /** Fails on purpose, because it shows the drift from which leases fail. */
    private static final Path LEASE_DRIFT = Path.of("../library", "raft", "lease-clock-drift.yaml");

    /** These two take over a third of the time of the whole library. */
    private static final List<String> LARGEST =
            List.of("prequal-against-weighted-round-robin.yaml", "metastability-map.yaml");

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    static Stream<Path> filesAndReference() throws IOException {
        return Stream.concat(
                files(),
                Stream.of(
                        Path.of("../reference.yaml"),
                        Path.of("../reference-services.yaml"),
                        Path.of("../reference-queues.yaml")));
    }

    @ParameterizedTest
    @MethodSource("filesAndReference")
    void standsInTheSchema(Path file) throws IOException {
        JsonNode tree = YAMLMapper.builder().build().readTree(Files.readString(file));

        assertThat(SCHEMA.validate(tree)).as(file.toString()).isEmpty();
    }

    /** Draft 7 ignores keys beside a reference, so editors would not show them. */
    @Test
    void nothingOfTheSchemaIsBesideAReference() {
        JsonMapper mapper = JsonMapper.builder().build();
        JsonNode schema = mapper.readTree(mapper.writeValueAsString(ScenarioKeys.schema(PROTOCOLS)));

        assertThat(schema.path("$schema").asString()).isEqualTo("http://json-schema.org/draft-07/schema#");
        assertThat(schema.findParents("$ref"))
                .isNotEmpty()
                .allMatch(reference -> reference.size() == 1)
                .allSatisfy(reference -> assertThat(
                                schema.at(reference.path("$ref").asString().substring(1)))
                        .isNotEmpty());
    }

    @ParameterizedTest
    @MethodSource("filesAndReference")
    void printsAndReadsBackToAnEqualScenario(Path file) throws Mistakes {
        Scenario scenario = LOADER.load(ScenarioText.read(file), List.of()).scenario();
        String printed = LOADER.print(scenario);

        Scenario again =
                LOADER.load(new ScenarioText("printed", printed), List.of()).scenario();

        assertThat(again).isEqualTo(scenario);
        assertThat(LOADER.print(again)).isEqualTo(printed);
    }

    @Test
    void aSweepOverAlternativesToDefaultsReadsBack() throws Mistakes {
        ScenarioLoader.Loaded swept = LOADER.load(new ScenarioText("swept", """
                scenario: A closed loop
                nodes: { group: { protocol: raft } }
                workload: { operations: { write: 100% } }
                sweep:
                  workload.keys.conflicts: [0%, 2%]
                  workload.arrivals.closed.clients: [1, 2]
                """), List.of());

        assertThat(LOADER.load(new ScenarioText("printed", LOADER.print(swept)), List.of())
                        .variants())
                .isEqualTo(swept.variants());
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("files")
    void opensWithItsQuestion(Path file) throws Mistakes {
        Scenario scenario = LOADER.load(ScenarioText.read(file), List.of()).scenario();

        assertThat(scenario.about()).contains("?").contains("Look at").hasSizeGreaterThan(200);
        assertThat(scenario.expect()).isNotEmpty();
        assertThat(scenario.answer())
                .as("the measures or checks that answer it")
                .isNotEmpty();
    }

    @Test
    void theReportOfAnIncidentBeginsWithFailingBesideCured() throws Mistakes {
        Path file = Path.of("../library/incidents/prestop-too-short.yaml");
        String page = HtmlReport.render(
                ScenarioRun.of(ScenarioText.read(file), "measure.trials=1").run());

        assertThat(page.substring(page.indexOf("<header"), page.indexOf("</header>")))
                .contains(
                        "Failed requests over time",
                        "5 s (failing)<",
                        "25 s (cure)<",
                        "update web at 30",
                        "were reproduced")
                .doesNotContain("banner held");
        assertThat(page).contains("part part-work shade-0");
    }

    /** Most are sweeps, whose answers also have to name variants. */
    @AfterAll
    static void theMedianAnswerIsShort() throws IOException {
        if (WORDS.size() >= filesThatPass().count()) {
            assertThat(WORDS.stream().sorted().toList().get(WORDS.size() / 2)).isLessThanOrEqualTo(35);
        }
    }

    static Stream<Path> filesThatPass() throws IOException {
        return files().filter(
                        file -> !file.equals(LEASE_DRIFT) && LARGEST.stream().noneMatch(file::endsWith));
    }

    static List<Path> largestFiles() throws IOException {
        return FixedSeeds.ofLongSearch(files().filter(file -> LARGEST.stream().anyMatch(file::endsWith))
                .toList());
    }

    /** Under a permanent fault, a scenario may show that a group makes no progress. */
    private static boolean mayStall(Path file, Verdict verdict) {
        return file.endsWith("liveness-matrix.yaml")
                && verdict.name().equals(Trial.PROGRESS)
                && verdict.status() == Verdict.Status.UNDECIDED;
    }

    @ParameterizedTest
    @MethodSource("filesThatPass")
    @Tag("simulation")
    void doesWhatItExpects(Path file) throws Mistakes {
        // One trial of this scenario has 6.5 million requests.
        int trials = file.endsWith("prequal-against-weighted-round-robin.yaml") ? 1 : 3;
        RunRecord run = ScenarioRun.of(ScenarioText.read(file), "measure.trials=" + trials)
                .run();

        String answer = Answer.of(run).orElseThrow();
        // Signs such as % and = are no words.
        int words = (int) Stream.of(answer.split(" ", -1))
                .filter(word -> word.matches(".*\\w.*"))
                .count();
        WORDS.add(words);
        assertThat(words).as("words of: %s", answer).isLessThanOrEqualTo(60);
        Selection findings = Answer.selection(run);
        assertThat(findings.caveats())
                .extracting(Finding::kind)
                .doesNotContain(Finding.Kind.NOT_CHECKED, Finding.Kind.NO_VALUE);
        assertThat(answer).doesNotContain("could not be decided", "inconclusive");
        assertThat(answer.split("\\. ", 2)[0]).doesNotContain("up to", "at most", "at least");
        for (VariantRecord variant : run.variants()) {
            assertThat(variant.verdicts())
                    .as(file + " " + variant.settings())
                    .isNotEmpty()
                    .allMatch(verdict -> verdict.status() == Verdict.Status.HELD || mayStall(file, verdict));
            assertThat(variant.expectations())
                    .as(file + " " + variant.settings())
                    .extracting(Expectation::status)
                    .containsOnly(Verdict.Status.HELD);
        }
    }

    @ParameterizedTest
    @MethodSource("largestFiles")
    @Tag("long")
    void soDoTheLargest(Path file) throws Mistakes {
        doesWhatItExpects(file);
    }

    /** Lease reads are linearizable up to the bound and not far beyond it; reads by ReadIndex always are. */
    @Test
    @Tag("simulation")
    void leasesFailOnlyBeyondTheBound() throws Mistakes {
        ScenarioLoader.Loaded loaded = LOADER.load(ScenarioText.read(LEASE_DRIFT), List.of());
        Runner runner = new Runner(loaded.variants(), PROTOCOLS, 10, Trials::run, RunProgress.SILENT);
        runner.run(2);

        List<String> failed = runner.records().stream()
                .filter(variant -> variant.expectations().stream()
                        .anyMatch(expectation -> expectation.status() != Verdict.Status.HELD))
                .map(variant -> variant.settings().toString())
                .toList();
        assertThat(failed).isNotEmpty().allMatch(settings -> settings.contains("lease"));
        assertThat(failed)
                .noneMatch(settings -> settings.contains("=0ppm")
                        || settings.contains("-100000ppm")
                        || settings.contains("-200000ppm"))
                .anyMatch(settings -> settings.contains("-800000ppm"));
    }
}
