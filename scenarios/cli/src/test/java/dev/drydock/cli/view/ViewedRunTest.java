package dev.drydock.cli.view;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.play.Opening;
import dev.drydock.player.Situation;
import dev.drydock.protocol.InputException;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A stored run in the player: simulated again, or what a live run has recorded. */
class ViewedRunTest {
    private static final String SCENARIO = """
            scenario: A leader is killed </script>
            duration: 4s
            network: { latency: 5ms }
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 20/s } }
            faults: [{ at: 2s, crash: leader, for: 1s }]
            """;

    @TempDir
    private Path folder;

    private Path run;

    @BeforeEach
    void run() throws Exception {
        Path scenario = Files.writeString(folder.resolve("killed.yaml"), SCENARIO);
        run = folder.resolve("run");
        drydock("run", scenario, "--trials", 2, "--out", run, "--quiet", "--no-report");
        assertThat(run.resolve(RunFolder.RUN)).exists();
    }

    private ViewedRun viewed(int trial) {
        return ViewedRun.of(GivenScenario.named(run.toString()), new ScenarioOptions(), null, 1, trial, 2_500_000_000L);
    }

    private void makeLive() {
        new LiveFiles(new RunFolder(run)).write(new LiveRecord("Docker", List.of(), List.of(), List.of(), List.of()));
    }

    private static JsonNode json(String text) {
        return JsonMapper.builder().build().readTree(text);
    }

    @Test
    void aSavedPlayContinuesATrialOfTheStoredRun() throws Exception {
        Path saved =
                Files.writeString(folder.resolve("saved.txt"), "$ open " + run + " --trial 2 --step 20\n$ crash n1\n");
        Protocols protocols = Protocols.builtIn();
        Situation.OfScript script =
                new Opening(protocols).script(saved.toString()).orElseThrow();

        ViewedRun viewed = ViewedRun.of(script);

        viewed.check(protocols);
        assertThat(viewed.situation().get("scenario").toString()).contains("A leader is killed");
    }

    @Test
    void aSimulatedRunIsSimulatedAgain() {
        ViewedRun viewed = viewed(2);

        viewed.check(Protocols.builtIn());
        assertThat(viewed.live()).isEmpty();
        assertThat(viewed.situation())
                .containsEntry("trial", 2)
                .containsEntry("at", 2.5)
                .doesNotContainKey(ViewedRun.RECORDED);
    }

    @Test
    void theCommandOfThePageKeepsTheModelThatItShows() throws IOException {
        Path model = Files.writeString(folder.resolve("model.yaml"), "nodes: { disk: { sync: 1ms } }");
        drydock("run", folder.resolve("killed.yaml"), "--model", model, "--trials", 1, "--out", run, "--no-report");
        Files.writeString(model, "nodes: { disk: { sync: soon } }");
        ScenarioOptions repeated = new ScenarioOptions();
        ((List<?>) viewed(1).situation().get("settings"))
                .stream()
                        .map(String::valueOf)
                        .filter(each -> each.startsWith("model="))
                        .forEach(each -> CommandLine.populateCommand(repeated, "--set", each));
        ScenarioOptions typed = CommandLine.populateCommand(new ScenarioOptions(), "--model", model.toString());
        GivenScenario given = GivenScenario.named(run.toString());

        assertThat(repeated.changesScenario()).isTrue();
        ViewedRun.of(given, repeated, null, 1, 1, null).check(Protocols.builtIn());
        assertThatThrownBy(() -> ViewedRun.of(given, typed, null, 1, 1, null).check(Protocols.builtIn()))
                .hasMessageContaining("soon");
    }

    @Test
    void aMessageNeedsAQueue() {
        assertThatThrownBy(() -> viewed(2).withMessage("17").check(Protocols.builtIn()))
                .isInstanceOf(InputException.class)
                .hasMessage("a message can only be chosen in a scenario with queues, and this one has none");
    }

    @Test
    void aLiveRunShowsWhatItRecorded() {
        makeLive();
        RecordedRun recorded = viewed(1).recorded();
        JsonNode overview = json(recorded.overview());

        assertThat(overview.path("title").asString()).contains("messages were not recorded");
        assertThat(overview.path("nodes").size()).isEqualTo(3);
        assertThat(overview.path("bands").get(0).path("from").longValue()).isEqualTo(2_000_000_000L);
        int crash = recorded.find("crash", 0, true);
        JsonNode scene = json(recorded.scene(crash, 0, 5));
        assertThat(scene.path("last").path("title").asString()).matches("n\\d crashes.*");
        assertThat(scene.path("nodes").toString()).contains("\"condition\":\"down\"");
        assertThat(recorded.find("crash", crash, false)).isEqualTo(-1);
        assertThat(recorded.at(2e9)).isGreaterThanOrEqualTo(crash);
        assertThat(recorded.digest(1.9e9, 2.1e9)).contains("crashes").doesNotContain("client");
        assertThat(recorded.command(crash)).endsWith("--trial 1 --at 2s");
        assertThat(json(recorded.takeOver(3)).path("problem").asString()).contains("live run");
    }

    @Test
    void aLiveRunHasNoOtherTrialsOrSettings() {
        makeLive();

        assertThatThrownBy(() -> viewed(7).recorded())
                .isInstanceOf(InputException.class)
                .hasMessage("--trial must be one of the recorded trials, [1, 2], not 7");
        assertThatThrownBy(
                        () -> ViewedRun.of(GivenScenario.named(run.toString()), new ScenarioOptions(), 3L, 1, 1, null))
                .hasMessageContaining("leave out --seed");
    }

    @Test
    void theReportIsSafeInsideThePage() {
        String report = ServedReport.of(new RunFolder(run).read()).json();

        assertThat(report).doesNotContain("<");
        assertThat(json(report).path("html").asString()).contains("id=\"see\"");
        assertThat(json(report).path("done").intValue()).isEqualTo(2);
    }

    @Test
    void aStoredRunIsOpenedFromTheCopiesOfItsFiles(@TempDir Path project) throws IOException {
        Path compose = Files.writeString(project.resolve("compose.yaml"), "services: { shop: { image: shop } }");
        Path scenario = Files.writeString(project.resolve("shop.yaml"), """
                scenario: A shop
                duration: 3s
                machines: { cpu: 2 }
                nodes: { orchestrator: compose, compose: compose.yaml }
                services: { api: { traffic: { arrivals: { poisson: 5/s } }, work: 1ms, servers: { containers: shop } } }
                measure: { trials: 1 }
                """);
        Path stored = project.resolve("run");
        assertThat(Done.drydock("run", scenario, "--out", stored, "--no-report").err())
                .doesNotContain("error");
        Files.delete(compose);

        ViewedRun.of(GivenScenario.named(stored.toString()), new ScenarioOptions(), null, 1, 1, null)
                .check(Protocols.builtIn());
    }
}
