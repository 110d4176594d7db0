package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.scenario.run.SmallPlugIns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures and parts of plug-ins work like built-in ones. */
class PlugInMeasureTest {
    private static final String SERVICE = """
        duration: 4050ms
        measure: { warmup: 2050ms, trials: 3 }
        services:
          api:
            traffic: { arrivals: { constant: 10/s } }
            servers: { count: 2 }
            balancer: { policy: %s }
        """;

    @TempDir
    Path folder;

    @Test
    void expectationsAndReportsUseItAlsoOnceThePlugInIsGone() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.First.class, PlugIns.Looks.class);

        Answered run =
                Answered.by(folder, "run", SERVICE.formatted("first") + "expect: [ looks < 5/s ]", "--plugin", plugin);

        assertThat(run.mean("looks")).as("without the warm-up").isEqualTo(10);
        assertThat(run.answer()).isEqualTo("The rate of looks was 10/s (expected: less than 5/s).");
        assertThat(run.text()).containsPattern("Looks at servers +10/s");
        assertThat(run.page()).contains("Looks at servers", "Servers looked at per second.");
        assertThat(Done.drydock("list", "measures", "--plugin", plugin).out())
                .contains("Servers looked at per second.");
    }

    @Test
    void compareRanksByItAndLeavesOutWhoNeverCountedIt() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.First.class, PlugIns.Looks.class);

        Answered run = Answered.by(
                folder,
                "compare",
                SERVICE.formatted("[ { first: { looks: 3 } }, first ]"),
                "--plugin",
                plugin,
                "--measure",
                "looks");

        assertThat(run.answer())
                .startsWith("`first` had the lowest rate of looks: 10/s.")
                .contains("There is no value to rank for `random` or `clairvoyant`.");
    }

    @Test
    void aProtocolCounts() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.Idle.class, PlugIns.Boots.class);

        Answered run = Answered.by(folder, "run", """
            duration: 3s
            answer: boots
            measure: { start: cold }
            nodes: { group: { protocol: [idle, raft], count: 3 } }
            faults: [ { at: 1s, crash: n1, for: 1s } ]
            """, "--plugin", plugin);

        assertThat(run.mean("boots")).isEqualTo(4);
        assertThat(run.answer()).endsWith("it could not be measured with Raft.");
    }

    @Test
    void aPartBringsItsKeyItsMeasuresAndItsTracks() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.Scraper.class);
        String scenario = SERVICE.formatted("random") + "scraper: { every: 500ms }\nexpect: [ scrapes = 8 ]\n";

        Answered run = Answered.by(folder, "run", scenario, "--plugin", plugin);
        Done live = Done.drydock(
                "live",
                Files.writeString(folder.resolve("live.yaml"), "scenario: a\n" + scenario),
                "--plugin",
                plugin,
                "--fleet",
                "local",
                "--out",
                folder.resolve("live"));

        assertThat(run.status()).isZero();
        assertThat(run.page())
                .contains("<option value=\"0\">api: Requests in flight</option><option value=\"1\">Scraped"
                        + " requests</option>");
        assertThat(live.status()).isEqualTo(2);
        assertThat(live.err()).contains("live runs do not support scraper");
    }

    @Test
    void aSectionIsInTheSchemaAndStaysWithoutItsJar() throws IOException {
        Path plugin = PlugIns.folder(folder, SmallPlugIns.Busiest.class);

        Answered run = Answered.by(folder, "run", SERVICE.formatted("random"), "--plugin", plugin);

        assertThat(run.json().path("sections").findValuesAsString("title")).contains("The busiest server");
        assertThat(run.text()).contains("The busiest server");
    }

    @Test
    void aNameThatIsTakenAndAnImpossibleValueAreRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "scenario: a\n" + SERVICE.formatted("random"));

        Done taken = Done.drydock("validate", file, "--plugin", PlugIns.folder(folder, PlugIns.Taken.class));
        Done negative = Done.drydock(
                "run",
                file,
                "--out",
                folder.resolve("out"),
                "--plugin",
                PlugIns.folder(folder, PlugIns.Negative.class));

        assertThat(List.of(taken.status(), negative.status())).containsOnly(2);
        assertThat(taken.err()).contains("'errors' is taken");
        assertThat(negative.err()).contains("negative must be from 0 to 1", "returned -1.0");
    }

    @Test
    void aPlugInKeepsANameThatDrydockTookLater() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.Cpu.class, PlugIns.CacheThrottled.class, PlugIns.Hottest.class);

        Answered run = Answered.by(folder, "run", """
            duration: 5s
            measure: { trials: 2 }
            machines: { count: 2 }
            nodes: { orchestrator: kubernetes, containers: { web: { replicas: 2, cpu: 0.2, cpuLimit: 1 } } }
            services:
              api: { traffic: { arrivals: { constant: 10/s } }, work: 30ms, servers: { containers: web } }
            expect: [ cpu = 7ms, cache.throttled = 12, web.cpu < 0.5, web.throttled < 50% ]
            """, "--plugin", plugin);

        assertThat(run.status()).isZero();
        assertThat(run.mean("web.cpu")).isPositive();
        assertThat(run.page()).contains("Delayed lookups").doesNotContain("cache: Delayed", "Hottest processor");
    }

    @Test
    void aPlugInMayCallItsMeasureLatency() {
        Measure own = Measure.count("latency.p99", "Own", "Its own.");

        assertThat(Measures.catalogue().with(List.of(own)).meant("latency.p99")).contains(own);
    }

    @Test
    void twoPlugInsCannotShareSuchAName() {
        Measure cpu = new PlugIns.Cpu().measure();

        assertThatThrownBy(() -> Measures.catalogue().with(List.of(cpu, cpu))).hasMessageContaining("'cpu' is taken");
    }
}
