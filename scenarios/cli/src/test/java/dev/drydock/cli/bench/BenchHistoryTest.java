package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.regression.history.ResultJson;
import dev.drydock.report.block.Screen;
import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

public class BenchHistoryTest {
    @TempDir
    private Path folder;

    private Path file;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void writeResults() throws Exception {
        file = folder.resolve("results.jsonl");
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            lines.add(line("org.example.MapStep.steps", i, i < 20 ? 0.01 : 0.11, i < 30 ? 216 : 258));
            lines.add(line("org.example.EventQueue.events", i, i % 2 == 0 ? 0.01 : -0.01, 216));
        }
        Files.write(file, lines);
    }

    @Test
    void eachCountHasItsOwnCurve() throws Exception {
        Files.writeString(file, """
                {"benchmark":"A.a","verdict":"other work","change":0,"old":"a","new":"b",\
                "bytes":{"old":2,"new":4},"counts":{"time":{"old":0,"new":7}}}
                """);

        print(List.of(), false);

        assertThat(out.toString()).contains("4 bytes instead of 2 since b", "7 counted time instead of 0 since b");
    }

    @ParameterizedTest
    @CsvSource({"0.0000006, 0.0000012", "0.00000002, 0.00000003", "5.0000001, 5.0000002", "0.00000002, 1"})
    void differentCountsLookDifferent(String before, String after) throws Exception {
        Files.writeString(file, """
                {"benchmark":"A.a","verdict":"other work","old":"a","new":"b","counts":{"n":{"old":%s,"new":%s}}}
                """.formatted(before, after));

        print(List.of(), false);
        print(List.of(), true);

        assertThat(out.toString())
                .contains(after + " n instead of " + before)
                .contains("\"levelBefore\":" + Double.valueOf(before), "\"level\":" + Double.valueOf(after));
    }

    @ParameterizedTest
    @CsvSource({"0", "1", "2"})
    void theHeadingSpansAllCurves(int apart) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            lines.add(line("A.a", i, 0, 216).replace("v1", i == apart ? "v2" : "v1"));
        }
        Files.write(file, lines);

        print(List.of(), false);

        assertThat(out.toString()).contains("3 results of 1 benchmark, 2026-05-01 to 2026-05-03");
    }

    @Test
    void printsACurveAndTheStepsOfEachBenchmark() {
        assertThat(print(List.of(), false)).isEqualTo(Exit.OK);

        assertThat(out.toString())
                .contains("80 results of 2 benchmarks, 2026-05-01 to 2026-05-28")
                .containsPattern("EventQueue\\.events  [▁-█]{40} +no step\n")
                .containsPattern("MapStep\\.steps      [▁-█]{40}\n")
                .contains("\n    slower by 9.9 % since c20 (2026-05-21, after c19)\n")
                .contains("\n    258 bytes instead of 216 since c30 (2026-05-03, after c29)\n")
                .endsWith("Curves: " + folder.resolve("results.html") + "\n");
        assertThat(err.toString()).isEmpty();
        assertThat(folder.resolve("results.html")).content().contains("slower by 9.9 % since c20");
        assertThat(folder.resolve("results.html"))
                .content()
                .as("what keeps the page from counting as an input of builds")
                .matches("(?s)<!DOCTYPE html>.{0,1000} – Drydock</title>.*");
    }

    @Test
    void printsOneLineOfJsonForEachStepAndWritesNoPage() {
        print(List.of("MapStep"), true);

        assertThat(out.toString().lines())
                .hasSize(2)
                .first()
                .asString()
                .startsWith("{\"benchmark\":\"org.example.MapStep.steps\",\"mode\":\"avgt\",\"params\":{},"
                        + "\"quantity\":\"time\",\"change\":0.09901,\"since\":\"c20\"");
        assertThat(folder.resolve("results.html")).doesNotExist();
    }

    @Test
    void linesMatchTheSchema() throws Exception {
        print(List.of("MapStep"), true);

        out.toString().lines().forEach(line -> PrintedJson.assertMatchesSchema("bench", line));
        PrintedJson.assertMatchesSchema("bench", Files.readAllLines(file).getFirst());
    }

    @Test
    void leavesAPageOfAnotherAlone() throws Exception {
        Path page = Files.writeString(folder.resolve("results.html"), "<title>Mine</title>");

        assertThat(print(List.of(), false)).isEqualTo(Exit.OK);

        assertThat(page).content().isEqualTo("<title>Mine</title>");
        assertThat(err.toString()).contains("no page was written");
        assertThat(out.toString()).doesNotContain("Curves");
    }

    @Test
    void saysWhyThereIsNothingToShow() throws Exception {
        assertThatThrownBy(() -> print(List.of("Nothing"), false)).hasMessageContaining("whose name matches Nothing");
        assertThatThrownBy(() -> print(List.of("("), false)).hasMessageContaining("must be a regular expression");
        Files.writeString(file, "");
        assertThatThrownBy(() -> print(List.of(), false)).hasMessageContaining("has no results yet");
        Files.writeString(file, "{\"benchmark\":\"a\",\"verdict\":\"not checked\",\"old\":\"1\",\"new\":\"2\"}");
        assertThatThrownBy(() -> print(List.of(), false)).hasMessageContaining("needs results with times or counts");
        Files.delete(file);
        assertThatThrownBy(() -> print(List.of(), false)).hasMessageContaining("no such file");
    }

    @Test
    void aShortHistoryHasNoStepsInTime() throws Exception {
        Files.writeString(file, line("MapStep.steps", 0, 0.5, 216) + "\n");

        print(List.of(), false);

        assertThat(out.toString())
                .contains("1 result of 1 benchmark")
                .contains("too few")
                .contains("A step in time needs 5 results before it and 5 from it on");
    }

    @ParameterizedTest
    @CsvSource({"5, 5, slower by 100 % since c5", "7, 7, slower by 100 % since c7", "20, 3, too few", "12, 0, no step"})
    void aShortLevelIsAStepOrTooFew(int before, int after, String answer) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < before + after; i++) {
            lines.add(line("MapStep.steps", i, (i < before ? 1 : 2) * (1 + 0.01 * (i % 5 - 2)) - 1, 216));
        }
        Files.write(file, lines);

        print(List.of(), false);

        assertThat(out.toString().replaceAll("by (9\\d|10\\d) %", "by 100 %")).contains(answer);

        print(List.of(), true);
        assertThat(err.toString().contains("MapStep.steps has too few"))
                .isEqualTo(out.toString().contains("too few"));
        assertThat(Files.readString(folder.resolve("results.html")).contains("Too few results"))
                .isEqualTo(out.toString().contains("too few"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "new":216.0      | "new":400,"chance":true | bytes uncertain at c12 and c13: the measurements are inconclusive
            "bytes":         | "other":                | bytes uncertain at c12: not measured
            "change":        | "other":                | time uncertain at c12: not measured
            "old":"v1"       | "old":"v2"              | time uncertain at c12: no earlier result has its baseline
            """)
    void everyOutputSaysWhereACurveIsUncertain(String key, String instead, String doubt) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            String line = line("A.a", i, 0, 216);
            lines.add(i == 12 ? line.replace(key, instead) : line);
        }
        Files.write(file, lines);

        print(List.of(), false);
        print(List.of(), true);

        assertThat(out.toString()).contains("too few", doubt).doesNotContain("no step", "A step in time needs");
        assertThat(err.toString()).contains("A.a has too few", doubt);
        assertThat(folder.resolve("results.html")).content().contains(doubt).doesNotContain(", no step");
    }

    @Test
    void aStepOfACountSaysNothingAboutShortTimes() throws Exception {
        Files.write(file, List.of(line("A.a", 0, 0, 216), line("A.a", 1, 0, 240)));

        print(List.of(), false);
        print(List.of(), true);

        assertThat(List.of(out.toString(), err.toString(), Files.readString(folder.resolve("results.html"))))
                .allMatch(text -> text.contains("time not checked"));
    }

    @Test
    void thePageNamesTheNewestStepOfADay() throws Exception {
        Files.write(file, List.of(line("A.a", 0, 0, 240), line("A.a", 1, 0, 280).replace("05-02T10", "05-01T11")));

        print(List.of(), false);

        assertThat(folder.resolve("results.html")).content().contains("<dd>c1 2026-05-01</dd>");
    }

    @Test
    void aStepOfTimeSaysIfItIsPerEvent() throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            String events = "\"counts\":{\"events\":{\"old\":1,\"new\":" + (i < 6 ? 1 : 4) + "}},\"bytes\":";
            lines.add(line("A.a", i, i < 6 ? 0 : 0.5, 216).replace("\"bytes\":", events));
        }
        lines.add(line("A.a", 12, 0, 216).replace("v1", "v0"));
        Files.write(file, lines);

        print(List.of(), false);

        assertThat(out.toString()).contains("slower by 50 % per event since c6").doesNotContain("time not checked");
        assertThat(folder.resolve("results.html")).content().contains("Time per event compared with v1");
    }

    @Test
    void thePageGivesASteadyCountAsLastMeasured() throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            lines.add(line("A.a", i, 0, 216).replace("216.0", i < 6 ? "216" : "184"));
        }
        Files.write(file, lines);

        print(List.of(), false);

        assertThat(folder.resolve("results.html")).content().contains("per operation: 184, no step");
    }

    @Test
    void aShortScreenCountsStepsAndDoubts() throws Exception {
        Files.writeString(file, line("A.a", 39, 0, 216) + "\n", StandardOpenOption.APPEND);
        TextStyle style = new TextStyle(false, true, 80, 24);
        Screen screen = new Screen(style);

        new BenchHistoryText(new BenchHistoryCurves(ResultHistory.read(file, 0.03, _ -> true)), style, true)
                .describe(screen);

        assertThat(screen.render()).containsIgnoringWhitespaces("1 has a step; 1 has too few results.");
    }

    @ParameterizedTest
    @CsvSource({"a+b.yaml", "./a+b.yaml", "./s.yaml", "raft/leader-partition"})
    void aScenarioIsSelectedByItsPath(String path) throws Exception {
        Done.setHome();
        Files.write(
                file,
                List.of(
                        line("a+b.yaml", 1, 0, 216),
                        line("s.yaml", 1, 0, 216),
                        line("others.yaml", 1, 0, 216),
                        line("leader-partition", 1, 0, 216)));

        print(List.of(path), false);

        assertThat(out.toString()).contains("1 result of 1 benchmark");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void whatHasNoCurveIsNamed() throws Exception {
        Files.writeString(file, """
                {"benchmark":"A.a","verdict":"not checked","old":"v1","new":"c39"}
                """, StandardOpenOption.APPEND);

        print(List.of("MapStep", "A.a", "Typo"), true);

        assertThat(err.toString().lines())
                .containsExactly(
                        "warning: A.a was not checked, because its results have no times or counts",
                        "warning: no benchmark has a name that matches Typo");
        print(List.of(), false);
        assertThat(out.toString()).contains("80 results of 2 benchmarks");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aQuantityThatNoResultHasIsNamed(boolean json) throws Exception {
        String p99 = "\"parts\":{\"p99\":{\"verdict\":\"not checked\"}},\"unknown\":";
        Files.writeString(file, Files.readString(file).replace("\"bytes\":", p99));

        print(List.of("EventQueue"), json);

        assertThat((json ? err : out).toString()).contains("bytes not checked", "time of p99 not checked");
        assertThat(json ? err.toString() : Files.readString(folder.resolve("results.html")))
                .as("the terminal has no such mark either")
                .doesNotContainIgnoringCase("too few");
    }

    @Test
    void flatCurvesAreFlat() {
        assertThat(BenchHistoryCurve.of(new double[] {1, 1.01, 0.99, 1}, 10, "▁▂▃▄▅▆▇█"))
                .isEqualTo("▅▅▅▅");
        assertThat(BenchHistoryCurve.of(new double[] {0, 0}, 10, "▁█")).isEqualTo("▁▁");
        assertThat(BenchHistoryCurve.of(new double[] {1, 1, 2, 2}, 2, "_-#")).isEqualTo("_#");
    }

    @Test
    void theOptionMeasuresNothing() {
        Done done = Done.drydock("bench", "MapStep", "--history", file.toString(), "--margin", "12%", "--full");
        assertThat(done.status()).isEqualTo(Exit.OK);
        assertThat(done.out()).contains("40 results of 1 benchmark").doesNotContain("slower by");

        Done measuring = Done.drydock("bench", "--history", file.toString(), "-f", "3");
        assertThat(measuring.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(measuring.err()).contains("remove -f");
    }

    private int print(List<String> patterns, boolean json) {
        return new BenchHistory(file, patterns, 0.03, json)
                .print(
                        new CommandLine(CommandSpec.create())
                                .setOut(new PrintWriter(out))
                                .setErr(new PrintWriter(err)),
                        TextStyle.PLAIN);
    }

    /** Returns a line of a file of results. */
    public static String line(String name, int build, double change, double bytes) {
        BuildVerdict verdict = change > 0.03 ? BuildVerdict.SLOWER : BuildVerdict.NO_DIFFERENCE;
        return ResultJson.write(new ComparedBenchmark(
                new Benchmark(name, "avgt", new TreeMap<>()),
                verdict,
                Optional.of(new Change(verdict, "cpu", change, change, change, 0.99, 0.03, List.of(change), 0)),
                Optional.empty(),
                new TreeMap<>(Map.of("bytes", new Count(216, bytes))),
                "v1",
                "c" + build,
                57,
                String.format("2026-05-%02dT10:00:00Z", 1 + build % 28),
                "",
                Optional.empty(),
                new TreeMap<>(),
                "",
                0,
                new TreeMap<>(),
                ""));
    }
}
