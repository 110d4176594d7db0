package dev.drydock.scenario.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that name data files. */
class DataFilesTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    @TempDir
    Path folder;

    @BeforeEach
    void save() throws IOException {
        Files.write(
                folder.resolve("latencies.csv"),
                "\uFEFFLatenz (ms);Anzahl\r\n1,5;30\r\n80;1\r\n".getBytes(StandardCharsets.UTF_16LE));
        Files.writeString(folder.resolve("requests.csv"), "started;size\n09:15:02;7,5\n09:15:00;2\n");
        Files.writeString(folder.resolve("speeds.csv"), "host,iops\na,100\nb,50\na,300\n");
    }

    private Scenario load(String traffic, String rest) throws Mistakes {
        return loaded(traffic, rest).scenario();
    }

    private ScenarioLoader.Loaded loaded(String traffic, String rest) throws Mistakes {
        String text = """
            scenario: Measured
            services:
              api:
                traffic: { arrivals: %s }
                balancer: { policy: random }
            """.formatted(traffic) + rest.indent(4);
        return LOADER.load(new ScenarioText(folder.resolve("s.yaml").toString(), text), List.of());
    }

    /** Without the files, as a stored run has it. */
    private static Scenario printedAndRead(Scenario scenario) throws Mistakes {
        return LOADER.load(new ScenarioText("elsewhere.yaml", LOADER.print(scenario)), List.of())
                .scenario();
    }

    @Test
    void whatIsPrintedStandsAlone() throws Mistakes {
        Scenario measured = load("{ poisson: 5/s }", """
            work: { empirical: { file: latencies.csv, count: anzahl } }
            servers: { count: 2, noise: { measured: { file: speeds.csv, value: iops }, every: 1s } }
            """);
        Scenario recorded = load(
                "{ trace: { file: requests.csv, work: { columns: size, perUnit: 1ms } } }", "servers: { count: 2 }");

        assertThat(measured.services().getFirst().work().mean()).isEqualTo((30 * 1.5 + 80) / 31 * 1e6);
        assertThat(LOADER.print(measured)).contains("counts:").doesNotContain(".csv");
        assertThat(printedAndRead(measured)).isEqualTo(measured);
        assertThat(printedAndRead(recorded)).isEqualTo(recorded);
        assertThat(LOADER.print(recorded)).contains("times:").doesNotContain(".csv");
    }

    @Test
    void whatAReaderAssumesIsARemarkEachTimeTheFileIsRead() throws Mistakes, IOException {
        Files.writeString(
                folder.resolve("access.log"),
                "a - - [17/Mar/2024:09:15:00 +0000] \"GET /\" 200 1\n".repeat(2) + "cut off");

        for (int i = 0; i < 2; i++) {
            assertThat(loaded("{ trace: access.log }", "").remarks())
                    .map(Object::toString)
                    .filteredOn(remark -> !remark.contains("idle"))
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith("services.api.traffic.arrivals.trace ignores line 3"),
                            second -> assertThat(second).contains("has only whole seconds in 'access.log'"));
        }
    }

    @Test
    void aTraceThatDoesNotFitTheRunIsARemark() throws Mistakes, IOException {
        Files.writeString(folder.resolve("day.csv"), "1s\n1h\n2h\n");

        assertThat(loaded("{ trace: day.csv }", "").remarks().toString())
                .contains("has 3 arrivals", "replays only the first 1; set duration: 7201s");
        assertThat(loaded("{ trace: day.csv, scale: 0.0001 }", "").remarks().toString())
                .contains("ends before 1s of the run's", "% idle; set duration: 1s");
    }

    @Test
    @Tag("simulation")
    void aLongRecordingIsPrintedWithSeveralTimesOnEachLine() throws Mistakes, IOException {
        Files.writeString(folder.resolve("many.csv"), "1ms\n2ms\n".repeat(5_001));
        Scenario scenario = load("{ poisson: 5/s }", "work: { empirical: many.csv }");

        assertThat(LOADER.print(scenario).lines().count()).isLessThan(1_000);
        assertThat(printedAndRead(scenario)).isEqualTo(scenario);
    }

    @Test
    void aFileThatChangedIsReadAgain() throws Mistakes, IOException {
        String work = "work: { empirical: times.csv }";
        Files.writeString(folder.resolve("times.csv"), "1ms\n");
        assertThat(load("{ poisson: 5/s }", work).services().getFirst().work().mean())
                .isEqualTo(1e6);

        Files.writeString(folder.resolve("times.csv"), "2ms\n");
        assertThat(load("{ poisson: 5/s }", work).services().getFirst().work().mean())
                .isEqualTo(2e6);
    }

    @Test
    void aFaultOfAFileIsAMistakeOfTheKeyThatNamesIt() {
        assertThatThrownBy(() -> load("{ trace: request.csv }", ""))
                .hasMessageContaining("cannot read the file 'request.csv': no such file; did you mean")
                .hasMessageContaining("requests.csv");
        assertThatThrownBy(() -> load("{ poisson: 5/s }", "work: { empirical: { file: speeds.csv, times: [1ms] } }"))
                .hasMessageContaining("either a file, or lists of times and counts");
        assertThatThrownBy(() -> load("{ poisson: 5/s }", "work: { empirical: { times: [1ms], counts: [1, 2] } }"))
                .hasMessageContaining("as many counts as times, not 2 for 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"########", "##### a heading", "#NOTE! from staging", "#N/A means none"})
    void aCommentIsNoErrorOfASpreadsheet(String comment) throws IOException {
        Files.writeString(folder.resolve("out"), "5ms\n" + comment + "\n7ms\n");

        assertThat(load("{ poisson: 5/s }", "work: { empirical: out }")).isNotNull();
    }

    static Stream<String> otherFormats() throws IOException {
        String texts = Files.readString(Path.of("src/test/resources/other-formats.txt"));
        return Stream.concat(
                Stream.of(texts.split("~~~\\R", -1)), Stream.of("PK\3\4\0\0xl/", "\1\2\3\0\0\4", "\1\2\3"));
    }

    @ParameterizedTest
    @MethodSource("otherFormats")
    void everyKeySaysThatAFormatIsNotRead(String text) throws IOException {
        Files.writeString(folder.resolve("out"), text);

        for (List<String> keys : List.of(
                List.of("{ poisson: 5/s }", "work: { empirical: out }"),
                List.of("{ poisson: 5/s }", "work: { empirical: { file: out, unit: 1ms } }"),
                List.of("{ trace: out }", "work: 1ms"),
                List.of("{ poisson: 5/s }", "servers: { noise: { measured: { file: out }, every: 1s } }"))) {
            assertThatThrownBy(() -> load(keys.get(0), keys.get(1)), "%s", keys)
                    .hasMessageContainingAll("'out' is in a format that is not read", "tables such as CSV");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,latency_ms\nSmith, J,5\nJones, K,6\n",
                "Report: the load test of last night\n\nnote,latency_ms\nerror: no route,5\nx=1,-6\n",
                "Time to the first byte (ms)\n5\n6\nerror: timed out\n",
                "url,latency_ms\n/a?b=1,5 millis or so\n/a?b=2,slow\n",
                "url,Time to the first byte (ms)\n/a,b,5\n/a,c,6\n/d,7\n"
            })
    void aTableWithAnErrorIsStillATable(String text) throws IOException {
        Files.writeString(folder.resolve("out"), text);

        assertThatThrownBy(() -> load("{ poisson: 5/s }", "work: { empirical: out }"))
                .hasMessageContaining("out, line ");
    }
}
