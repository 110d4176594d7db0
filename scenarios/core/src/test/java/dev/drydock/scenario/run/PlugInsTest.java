package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Track;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.Reports;
import dev.drydock.report.TextReport;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Adds what "Where to add things" in docs/architecture.md offers, without changing any file of Drydock. */
class PlugInsTest {
    private static final ScenarioText SERVICE = new ScenarioText("x.yaml", """
            scenario: x
            duration: 2100ms
            services:
              api:
                traffic: { arrivals: { poisson: 100/s } }
                work: { exponential: 10ms }
                servers: { count: 3 }
                balancer: { policy: random }
            """);

    @TempDir
    private Path folder;

    private ScenarioRun with(List<Class<?>> providers, String... settings) throws IOException {
        Path plugin = Files.createTempDirectory(folder, "plugin");
        Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        for (Class<?> provider : providers) {
            Files.writeString(
                    services.resolve(provider.getInterfaces()[0].getName()),
                    provider.getName() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        return ScenarioRun.of(SERVICE, List.of(settings), List.of(plugin));
    }

    /** Returns the run as it is read without the plug-in. */
    private RunRecord stored(RunRecord run) {
        RunFolder.create(folder.resolve("run")).write(run);
        return RunFolder.open(folder.resolve("run")).read();
    }

    @Test
    void aBlockOfTheScenarioWithItsPart() throws IOException {
        List<Class<?>> plugin = List.of(SmallPlugIns.Metronome.class);

        RunRecord run =
                with(plugin, "metronome.every=500ms", "expect=[ticks = 4]").run();

        assertThat(run.variants().getFirst().expectations())
                .singleElement()
                .matches(expectation -> expectation.status() == Verdict.Status.HELD);
        assertThatThrownBy(() -> with(plugin, "metronome.evry=1s"))
                .isInstanceOfSatisfying(
                        Mistakes.class, e -> assertThat(e.text()).contains("did you mean 'every'"));
    }

    @Test
    void aPartSetsOnlyItsOwnMeasuresToPossibleValues() {
        List<Class<?>> plugin = List.of(SmallPlugIns.Metronome.class);

        assertThatThrownBy(() -> with(plugin, "metronome.measure=sojourn.p99").run())
                .hasMessageContaining(
                        "may set only the measures that its provider declares in measures(), not sojourn.p99");
        assertThatThrownBy(() -> with(plugin, "metronome.worth=0").run())
                .hasMessageContaining("the measure ticks must be finite and at least 0, but the part metronome");
        assertThatThrownBy(() -> new Track("t", "T", Measure.Unit.COUNT, "", 1, List.of(Double.NaN)))
                .hasMessageContaining("each value of the track t must be finite");
    }

    @Test
    void aTrialIsNotSimulatedWithOtherCode() throws IOException {
        ScenarioRun run = with(List.of(SmallPlugIns.Metronome.class), "metronome.every=1s");
        List<Path> plugin = run.protocols().jars();
        TrialSimulator old = new TrialSimulator(plugin);
        Files.writeString(plugin.getFirst().resolve("Rebuilt.class"), "new code");

        assertThatThrownBy(() -> run.run(old, 1)).hasMessageContaining("a plug-in has changed since this simulator");
        assertThatThrownBy(() -> run.run(new TrialSimulator(List.of()), 1)).hasMessageContaining("the plug-ins");
        assertThat(run.run(new TrialSimulator(plugin), 1).variants())
                .isEqualTo(run.run().variants());
    }

    /** Providers on the class path have no name in a command, but are code of the run all the same. */
    @Test
    void aProviderOnTheClassPathIsPartOfATrialsName() throws IOException {
        Path plugin =
                with(List.of(SmallPlugIns.Metronome.class)).protocols().jars().getFirst();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {plugin.toUri().toURL()})) {
            assertThat(ProviderCode.digest(Protocols.in(loader)))
                    .isNotEqualTo(ProviderCode.digest(Protocols.builtIn()));
        }
    }

    @Test
    void aCurveOverTime() throws IOException {
        RunRecord run = stored(with(List.of(SmallPlugIns.Metronome.class), "metronome.every=1s")
                .run());

        assertThat(HtmlReport.render(run)).contains(">Ticks so far</option>", "\"curves\":[[[500,1],[1500,2]]]");
    }

    @Test
    void aSectionInTerminalPageAndJson() throws IOException {
        RunRecord fresh = with(List.of(SmallPlugIns.Busiest.class)).run();
        RunRecord run = stored(fresh);

        assertThat(run.sections()).hasSize(1).isEqualTo(fresh.sections());
        assertThat(TextReport.render(run, TextStyle.PLAIN))
                .containsSubsequence("Requests accepted by server", """
                        The busiest server
                        One of 3 servers <works> most.

                        server   busy
                        s1       25 %
                        Of trial 1.
                        """, "Theory")
                .doesNotContain("Add a server");
        String page = HtmlReport.render(run);
        // AssertJ takes quadratic time for a subsequence.
        assertThat(page.substring(
                        page.indexOf(">Server load</h2>"), page.indexOf(">Expectations and checks</h2>") + 30))
                .containsSubsequence(
                        ">Server load</h2>",
                        ">The busiest server</h2><p>One of 3 servers\u00a0&lt;works&gt;\u00a0most.</p>",
                        "<td class=\"spare\">25 %</td>",
                        "data-figure=",
                        "Add a server",
                        ">Expectations and checks</h2>");
        JsonNode section =
                JsonMapper.shared().readTree(JsonReport.of(run, null)).at("/sections/1");
        assertThat(section.path("name").asString()).isEqualTo("busiest");
        assertThat(section.at("/blocks/1/rows/0/1/value").doubleValue()).isEqualTo(0.25);
        assertThat(section.at("/blocks/4/curves/0/points").toString()).isEqualTo("[[0.0,1.0],[1.0E9,2.5]]");
        assertThat(section.at("/blocks/5/heading").asString()).isEqualTo("Add a server");
    }

    @Test
    void aSectionThatFailsCostsAWarningAndNothingElse() throws IOException {
        List<Class<?>> plugin = List.of(SmallPlugIns.Faulty.class, SmallPlugIns.Busiest.class);

        RunRecord run = with(plugin).run();

        assertThat(run.sections()).hasSize(1);
        assertThat(run.warnings())
                .singleElement()
                .asString()
                .matches("The report lacks the section faulty, because .*Faulty failed at line \\d+: .*no luck");
        assertThat(with(plugin, "scenario=large").run().warnings().getFirst()).contains("at most 200,000");
    }

    /** This test is the host, and the command line is not on its class path. */
    @Test
    void aHostThatRunsScenarios() {
        RunRecord run = ScenarioRun.of(SERVICE, "measure.trials=2", "services.api.balancer.policy=two-choices")
                .compared(ComparisonChoices.USUAL)
                .run();
        RunFolder out = RunFolder.create(folder.resolve("out"));
        out.write(run);
        Reports.writePage(run, out);

        assertThat(out.file(RunFolder.REPORT)).content().contains(">Ranking</h2>");
        assertThat(getClass().getResource("/dev/drydock/cli/Drydock.class")).isNull();
    }
}
