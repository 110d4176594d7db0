package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In a terminal of 80 by 24, the result of a run fits and ends with the answer; other readers get everything. */
class OneScreenTest {
    private static final String API = """
            services:
              api:
                traffic: { arrivals: { poisson: 100/s } }
                work: { exponential: 10ms }
                servers: { count: 4 }
                balancer: { policy: random }
            """;
    private static final String CHAIN = """
            services:
              shop:
                traffic: { arrivals: { poisson: 90/s } }
                work: 1ms
                servers: { count: 2 }
                balancer: { policy: random }
                calls: [ { service: cart } ]
              cart: { work: 2ms, servers: { count: 2 }, balancer: { policy: random }, calls: [ { service: store } ] }
              store: { work: 20ms, servers: { count: 1 }, balancer: { policy: random } }
            """;
    private static final String GROUP = """
            network: { loss: 0.2% }
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 20/s } }
            faults: [ { at: 1s, crash: leader } ]
            """;
    private static final String LOADS = "services.api.traffic.arrivals.poisson";
    private static final String MANY_LOADS =
            LOADS + ": [10/s, 20/s, 30/s, 40/s, 50/s, 60/s, 70/s, 80/s, 90/s, 100/s, 110/s, 120/s, 130/s, 140/s,"
                    + " 150/s, 160/s, 170/s, 180/s, 190/s, 900/s]";

    @TempDir
    Path folder;

    private Object[] line(String command, String scenario, Object... options) throws IOException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"), "scenario: A test\nduration: 4s\nmeasure: { trials: 2 }\n" + scenario);
        return Stream.concat(Stream.of(command, file, "--no-report", "--out", out()), Stream.of(options))
                .toArray();
    }

    private Path out() {
        return folder.resolve("out");
    }

    private String screen(String command, String scenario, Object... options) throws IOException {
        Done done = Done.inTerminal(80, 24, line(command, scenario, options));
        assertThat(done.status()).as(done.out()).isBetween(0, 1);
        return done.out();
    }

    static Stream<Arguments> scenarios() {
        return Stream.of(
                Arguments.of("run", API + "expect: [errors < 1%, p99(sojourn) < 1ms]\n", List.of()),
                Arguments.of("run", API + "network: { loss: 5% }\n", List.of()),
                Arguments.of("run", CHAIN, List.of()),
                Arguments.of("run", GROUP, List.of()),
                Arguments.of("run", API + "sweep: { " + MANY_LOADS + " }\n", List.of()),
                Arguments.of(
                        "run", API + "sweep: { " + MANY_LOADS + ", services.api.servers.count: [3, 4] }\n", List.of()),
                Arguments.of(
                        "compare", API + "sweep: { services.api.balancer.policy: [jsq, round-robin] }\n", List.of()),
                Arguments.of(
                        "run", API, List.of("--find", "errors < 1%", "--over", "services.api.servers.count=1..3")));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("scenarios")
    void theResultFitsAndEndsWithTheAnswer(String command, String scenario, List<String> options) throws IOException {
        String screen = screen(command, scenario, options.toArray());
        List<String> lines = screen.lines().toList();
        String answer = Answer.of(RunFolder.open(out()).read()).orElseThrow();

        assertThat(lines).as(screen).hasSizeLessThan(24).last().isEqualTo("Record: " + out());
        assertThat(screen.substring(screen.lastIndexOf("\n\n")).replace('\n', ' '))
                .contains(answer);
        assertThat(screen).doesNotContain("Conservation", "Election Safety", "exact");
        for (String text : List.of(
                screen, Done.inTerminal(80, 24, "report", out(), "--full").out())) {
            assertThat(text.lines().filter(line -> !line.contains(folder.toString())))
                    .allMatch(line -> line.length() <= 80)
                    .noneMatch(line -> line.matches("\\p{L}.*?\\S {3,}(0( – 0)? ?(%|ns|/s)? *){2,}"));
        }
        assertThat(lines.stream().filter(line -> !line.isBlank())).doesNotHaveDuplicates();
    }

    @Test
    void linesOfBlocksHaveTheNamesOfTheirPoints() throws IOException {
        String screen = screen("run", GROUP + """
                answer: outage
                sweep:
                  points:
                    eager: { workload.timeout: 200ms }
                    patient: { workload.timeout: 2s }
                """);

        assertThat(screen).containsPattern("\neager {2,}\\S.* max ").containsPattern("\npatient {2,}\\S.* max ");
    }

    @Test
    @Tag("simulation")
    void anOptionAndAPipeGetEverything() throws IOException {
        assertThat(screen("run", API)).containsOnlyOnce("--full").doesNotContain("Theory");
        String piped = Done.drydock("report", out()).out();

        assertThat(piped)
                .startsWith("A test\n")
                .contains("Theory", "The error rate was always 0 and is not shown")
                .doesNotContain("--full");
        assertThat(Done.inTerminal(100, 24, "report", out(), "--full").out()).isEqualTo(piped);
    }

    @Test
    @Tag("simulation")
    void aSymbolIsNeverShownWithoutItsMeaning() throws IOException {
        String crowded = API.replace("100/s", "900/s") + "    caller: { timeout: 1s, tell: false }\n";
        screen("run", crowded + "sweep: { " + MANY_LOADS + " }\n");

        for (int rows : List.of(16, 20, 24, 60)) {
            String screen = Done.inTerminal(80, rows, "report", out()).out();
            assertThat(screen.contains("! counts successes only; ↑ grows with the length of the run\n"))
                    .as(screen)
                    .isEqualTo(screen.contains("s ↑ !"));
        }
        assertThat(Done.inTerminal(80, 24, "report", out()).out()).contains("s ↑ !");
        assertThat(screen("run", API)).doesNotContain("counts successes only");
    }

    @Test
    @Tag("simulation")
    void checksThatHeldDoNotHideLosses() throws IOException {
        String failing = API.replace("count: 4", "count: 2, faults: [ { sinkhole: s1 } ]");

        assertThat(screen("run", failing))
                .containsPattern("(?s)\\d+\\.\\d % of requests failed .*No expectations\\. All 4 checks held\\.");
        assertThat(Done.drydock("report", out(), "--full").out())
                .containsPattern("All 4 checks held, but \\d+\\.\\d % of requests failed\\.");
        assertThat(screen("run", failing + "expect: [errors < 90%]\n")).contains("all 4 checks held.");
        assertThat(screen("run", API)).contains("All 4 checks held.");
    }

    @Test
    void aWarningIsPrintedOnce() throws IOException {
        Done piped = Done.drydock(line("run", API + "network: { loss: 5% }\n"));

        assertThat(piped.err() + piped.out()).containsOnlyOnce("has no effect");
        assertThat(Done.drydock(line("run", API + "network: { loss: 5% }\n", "--json"))
                        .err())
                .contains("has no effect");
    }

    @Test
    void scriptsStillGetTheForecastOfAnOverload() throws IOException {
        assertThat(Done.drydock(line("run", CHAIN)).err()).contains("warning: services.store is overloaded");
    }

    @Test
    @Tag("simulation")
    void aLargeSweepKeepsItsBestAndItsFailingVariant() throws IOException {
        assertThat(screen("run", API + "expect: [p99(sojourn) < 1s]\nsweep: { " + MANY_LOADS + " }\n", "--no-cure"))
                .containsPattern("(?m)^✗ poisson = 900/s ")
                .containsPattern("(?m)^poisson = 10/s ")
                .containsPattern("… and \\d+ more");
    }

    @Test
    void aChainHasARowForEachServiceAndMarksTheBottleneck() throws IOException {
        assertThat(screen("run", CHAIN))
                .containsPattern("(?m)^shop +\\d.*%$")
                .containsPattern("(?m)^cart +\\d.*%$")
                .containsPattern("(?m)^store +\\d.*← bottleneck$");
    }

    @Test
    void whatTheSweptKeyIsAboutComesFirst() throws IOException {
        assertThat(screen("run", API + "sweep: { services.api.caller.hedge.after: [5ms, 50ms] }\n"))
                .containsPattern("(?m)^after = 5ms +0\\.\\d+ ")
                .contains("Extra attempts");
    }

    @Test
    void aServerThatFailsAtOnceHasItsShareOfTheRequests() throws IOException {
        String failing = API.replace("count: 4", "count: 2, faults: [ { sinkhole: s1 } ]")
                .replace("random", "round-robin");

        assertThat(Done.drydock(line("run", failing)).out()).containsPattern("(?m)^api +(49|50)\\.\\d +(49|50)\\.\\d$");
    }

    @Test
    void aReplayFitsAndKeepsTheFault() throws IOException {
        screen("run", GROUP.replace("count: 3", "count: 9"));
        String replay = Done.inTerminal(80, 12, "replay", out()).out();

        assertThat(replay).contains(" fault ", "more turning points", "as recorded");
        assertThat(replay.lines()).hasSizeLessThan(12);
    }

    @Test
    void thePageNamesTheProtocolAndTheLossAndFoldsTheMeasures() throws IOException {
        Done done = Done.drydock(line("run", GROUP.replace("crash: leader", "crash: all")));
        String page = HtmlReport.render(RunFolder.open(out()).read());

        assertThat(done.out()).contains("? progress: not checked: faults lasted until the end (in all 2 trials)");
        assertThat(page.substring(0, page.indexOf("</header>"))).contains("Raft with 3 nodes");
        assertThat(page)
                .contains("loses 0.2% of the messages", "<details class=\"fold\"><summary><h2 id=\"measures\">");
    }

    @Test
    @Tag("simulation")
    void aComparisonThatFailsStillShowsItsRankingsAndBeginsWithItsWinner() throws IOException {
        String screen = screen(
                "compare",
                """
        network: { latency: 20ms..30ms }
        nodes: { group: { protocol: raft, count: 3 } }
        workload: { arrivals: { poisson: 10/s } }
        faults: [ { at: 5s, crash: leader, for: 4s } ]
        expect: [ linearizable, outage < 1s ]
        sweep: { nodes.raft.electionTimeout: [1s..2s, 300ms..600ms], workload.timeout: [2s, 250ms, 50ms] }
        """,
                "--by",
                "workload.timeout",
                "--measure",
                "outage",
                "--set",
                "duration=12s",
                "--trials",
                3);

        assertThat(screen)
                .containsSubsequence(
                        "electionTimeout = 300ms..600ms\n",
                        "vs. the best",
                        "\n\nRanked by longest outage: `timeout: 250ms`");
        assertThat(Answer.selection(RunFolder.open(out()).read())
                        .cause()
                        .orElseThrow()
                        .variant()
                        .settings())
                .containsValue("300ms..600ms")
                .doesNotContainValue("2s");
    }

    @Test
    @Tag("simulation")
    void anImportKeepsItsMeasurementsItsWholeNamesAndTheLineForItsProxy() throws IOException {
        Path proxy = Files.writeString(folder.resolve("haproxy.cfg"), """
                backend api
                  mode http
                  balance roundrobin
                  cookie id insert
                  server a 127.0.0.1:9001 weight 2
                  server b 127.0.0.1:9002
                """);
        Path latency = Files.writeString(folder.resolve("api.prom"), """
                api_seconds_bucket{le="0.01"} 400
                api_seconds_bucket{le="0.05"} 900
                api_seconds_bucket{le="0.2"} 1000
                api_seconds_bucket{le="+Inf"} 1000
                """);
        Path shop = folder.resolve("shop.yaml");
        Done.drydock("import", proxy, latency, "--rate", "40/s", "--scenario", shop);
        String screen = Done.inTerminal(80, 24, "compare", shop, "--trials", 3, "--no-report", "--out", out())
                .out();

        assertThat(screen)
                .containsSubsequence("measured / simulated", "\napi ", "\n  1 ", "\n  balance ")
                .containsPattern("(?m)^  \\d . weighted-round-robin ")
                .doesNotContainPattern("\\S…");
        assertThat(screen.lines()).hasSizeLessThan(24);
    }

    @Test
    void theAskedMeasureIsDrawnOverTimeAboveItsFault() throws IOException {
        String failing = API.replace("count: 4", "count: 1, cores: 4, faults: [ { at: 1s, sinkhole: s1, for: 1s } ]");

        assertThat(screen("run", failing + "answer: [errors]\n"))
                .containsPattern(
                        "(?m)^Errors {18}▁{10}█{10}[▁▂]{5}▁{15}  max 100 %\ntrial 1, 4 s {22}\\^─{9} sinkhole");
        assertThat(TextReport.render(RunFolder.open(out()).read(), new TextStyle(false, false, 80, 23)))
                .contains("__________##########", " |--------- sinkhole")
                .doesNotContain("grows with")
                .matches("\\p{ASCII}*");
        assertThat(screen("run", failing + "answer: [sojourn.p99]\n"))
                .containsPattern("(?m)^Latency, p99 +[▂-█]{10,15} {5,10}[▂-█]{20}  max ");
        assertThat(screen("run", API)).doesNotContain("█");
    }
}
