package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.wording.Failure;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.workload.ListedRequest;
import dev.example.shortened.Brittle;
import dev.example.shortened.Flood;
import dev.example.shortened.SmallRaft;
import dev.example.workloads.StoreProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a failed trial of guests becomes a small scenario file that fails the same check. */
class GuestStoryTest {
    private static final String PARTITIONS =
            "faults: [{ random: [partition], every: 2s..3s, lasting: 2s, until: 12s }]";

    private static final String RAFT = """
        scenario: A
        duration: 12s
        network: { latency: 1ms..5ms }
        nodes: { group: { protocol: small-raft, count: 5 }, small-raft: { mistake: local-reads } }
        workload: { clients: { stay: true }, arrivals: { poisson: 40/s }, keys: { uniform: 2 }, timeout: 500ms }
        measure: { trials: 4, start: cold }
        """;

    private static final String FLOOD = """
        scenario: A
        duration: 12s
        network: { latency: 1ms..5ms }
        nodes: { group: { protocol: flood, count: 5 } }
        workload: { kind: broadcast, arrivals: { closed: { clients: 5, think: { exponential: 200ms } } } }
        measure: { trials: 1 }
        """;

    private static final String BRITTLE = """
        scenario: A
        duration: 3s
        nodes: { group: { protocol: brittle, count: 2 }, brittle: { OPTION } }
        workload: { arrivals: { poisson: 10/s } }
        faults: [{ at: 1s, crash: n2, for: 100ms }]
        measure: { trials: 1 }
        """;

    @TempDir
    Path folder;

    private Path plugin;

    @BeforeEach
    void listTheGuests() throws IOException {
        plugin = folder.resolve("plugin");
        Files.write(
                Files.createDirectories(plugin.resolve("META-INF/services")).resolve(GuestProvider.class.getName()),
                List.of(
                        SmallRaft.class.getName(),
                        Brittle.class.getName(),
                        Flood.class.getName(),
                        StoreProvider.class.getName()));
    }

    @Test
    @Tag("simulation")
    void aStaleReadNeedsThreeRequestsAndOnePartition() throws IOException {
        Done done = run(RAFT + PARTITIONS);

        Scenario story = storyThatFails("linearizable");
        assertThat(requests(story)).hasSizeBetween(2, 3).last().asString().startsWith("read k");
        assertThat(story.faults()).hasSize(1);
        assertThat(story().minimal()).isTrue();
        assertThat(story().violation()).startsWith("the check 'linearizable': stale read");
        assertThat(done.out()).contains("partition", "failure.yaml", "--at");
    }

    @Test
    @Tag("simulation")
    void theCallsOfAServiceBecomeListedRequests() throws IOException {
        run(RAFT.replace("arrivals: { poisson: 40/s }, keys: { uniform: 2 }, ", "")
                        .replace("1ms..5ms", "1ms") + """
                services:
                  api:
                    traffic: { arrivals: { poisson: 40/s }, keys: { uniform: 2 } }
                    servers: { count: 5 }
                    balancer: { policy: random }
                    calls: [{ service: group }]
                """ + PARTITIONS);

        Scenario story = storyThatFails("linearizable");
        assertThat(story.services()).isEmpty();
        assertThat(requests(story)).hasSizeBetween(2, 3);
    }

    @Test
    void aLostBroadcastNeedsOneRequestOnePartitionAndTwoNodes() throws IOException {
        run(FLOOD + PARTITIONS);

        Scenario story = storyThatFails("converged");
        assertThat(requests(story)).containsExactly("broadcast 1");
        assertThat(story.faults()).hasSize(1);
        assertThat(story.durationNanos()).isLessThan(1_000_000_000);
        assertThat(story().summary()).contains("2 nodes, 1 request and 1 fault");
        assertThat(story().steps().stream().map(ShortStory.Step::text))
                .anyMatch(text ->
                        text.matches("0\\.\\d+ s: Client 0 asks n\\d to broadcast 1; that is acknowledged at .*"))
                .anyMatch(text -> text.matches(
                        ".* s: The message \".+\" from n\\d to n\\d is lost, because a partition has cut that link\\."))
                .last()
                .asString()
                .contains("The final reads get", "an empty set from n", "the value 1 from n");

        Done played = playTheStory("");
        assertThat(story().playOptions()).startsWith(" --trial 1 --at ");
        assertThat(played.status()).as(played.err()).isZero();
        assertThat(played.out().replaceAll("\\s+", " "))
                .contains("converged is broken", "is missing in the final read");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "start, 0 requests and 0 faults, 0.000 s",
        "restart, 0 requests and 1 fault, n1 restarts",
        "close, 0 requests and 0 faults, ends with an exception",
        "timer, 0 requests and 0 faults, 1.500 s",
        "request3, 3 requests and 0 faults, never learns the outcome"
    })
    void anExceptionGetsAStoryThatThrowsItAgain(String place, String size, String step) throws IOException {
        Done done = run(BRITTLE.replace("OPTION", "fails: " + place));

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.err().replaceAll("\\s+", " ")).contains("1 node, " + size, step);
        assertThat(out().file("node-logs/stopped/n1.log")).content().contains("n1 begins");
        ScenarioRun again = read(Files.readString(out().file("failure.yaml")));
        assertThatThrownBy(again::run).hasMessageContaining("Error: " + place);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "request1+close, threw AssertionError: request1, request1",
        "anonymous, threw dev.example.shortened.Brittle$1: anonymous, anonymous",
        "initializer, NumberFormatException: For input string: \"eighty\", Settings.<clinit>"
    })
    void theRunAndItsStoryNameTheFirstException(String places, String inRun, String inStory) throws IOException {
        Done done = run(BRITTLE.replace("OPTION", "fails: " + places));

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        assertThat(done.err().replaceAll("\\s+", " "))
                .containsSubsequence("This breaks the check 'no exception'", inStory, "Failed: trial 1", inRun);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"close, close", "request1+close, request1"})
    void exploreReportsTheFirstExceptionAsJson(String places, String first) {
        Done done = drydock("explore", "brittle", "fails=" + places, "--random", "--json");

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.json().at("/violation/detail").asString()).contains("Error: " + first);
    }

    @Test
    void aRepeatedTrialKeepsItsTraceUpToAnException() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), BRITTLE.replace("OPTION", "fails: restart"));
        Done done = drydock("run", file, "--trial", 1, "--out", out().path());

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.err()).contains("Trace: " + out().file(RunFolder.TRACE));
        assertThat(out().file(RunFolder.TRACE)).content().containsSubsequence("n2 begins", "CRASH", "n2 begins");
    }

    @Test
    @Tag("simulation")
    void exploreSavesTheStoryOfAnException() throws IOException {
        Path file = folder.resolve("bug.yaml");

        assertThat(drydock("explore", "brittle", "fails=request3", "--random", "--save", file)
                        .status())
                .isEqualTo(1);
        ScenarioRun again = read(Files.readString(file));
        assertThatThrownBy(again::run).hasMessageContaining("Error: request3");
    }

    @Test
    @Tag("simulation")
    void twoLeadersOfATermFailAndAPassNamesTheInvariant() throws IOException {
        String two = BRITTLE.replace("OPTION", "term: 1") + "expect: [invariants]";
        run(two);
        assertThat(storyThatFails("Election Safety").faults()).isEmpty();
        assertThat(playTheStory("back\nback\n").out())
                .containsSubsequence("n2 boots", "Election Safety is broken", "n1 boots");

        assertThat(run(Files.readString(out().file("failure.yaml"))
                                .replace("term: 1", "term: 0")
                                .replace("expect: [invariants]", ""))
                        .status())
                .as("after the repair")
                .isZero();

        assertThat(run(two.replace("count: 2", "count: 1").replace("crash: n2", "pause: n1"))
                        .out())
                .containsPattern("invariants +Election Safety: 1 term with one leader");
    }

    @Test
    @Tag("simulation")
    void aLibraryWithoutTermsPassesAndItsLogDoesNotChangeTheTrial() throws IOException {
        Done done = run(BRITTLE.replace("OPTION", "term: 0"));

        assertThat(done.status()).isZero();
        // Only the first of the two runs keeps its log.
        assertThat(done.out().replaceAll("\\s+", " "))
                .contains("twice with the same events")
                .doesNotContain("Election Safety");
        assertThat(out().file("node-logs/trial-1/n2.log"))
                .content()
                .contains("INFO dev.example.shortened.Brittle: n2 begins boot", "fluent [1, 2]", "Exception: why")
                .doesNotContain("hidden", "n1 begins");
    }

    private static String store(String flaw, String workload) {
        return """
            scenario: A
            duration: 2s
            network: { latency: 1ms, ordered: true }
            nodes: { group: { protocol: store, count: 3 }, store: { flaw: %s } }
            workload: { %s, arrivals: { poisson: 50/s } }
            measure: { trials: 1 }
            """.formatted(flaw, workload);
    }

    @Test
    @Tag("simulation")
    void logsGetStories() throws IOException {
        run(store("hides-the-last", "kind: kafka"));
        assertThat(requests(storyThatFails("logged")))
                .singleElement()
                .asString()
                .startsWith("send ");
        assertThat(story().steps().getLast().text())
                .endsWith("The final polls begin at offset 0, and get nothing from n1.");

        run(store("commits-all", "kind: kafka"));
        assertThat(requests(storyThatFails("logged")))
                .hasSize(3)
                .last()
                .asString()
                .startsWith("list_committed_offsets");
    }

    @Test
    void aStoryKeepsTheSymptomOfItsTrial() throws IOException {
        run(store("local", "kind: txn-list-append"));

        String symptom =
                Failure.of(out().read()).getFirst().anomaly().orElseThrow().name();
        assertThat(story().violation()).contains(symptom);
        assertThat(story().steps()).hasSizeLessThan(7);
    }

    @Test
    @Tag("simulation")
    void checkSaysWhatARunOfLogsFound() throws IOException {
        run(store("skips", "kind: kafka"));

        assertThat(story().violation()).contains("skipped message");
        assertThat(Done.drydock("check", out().path()).err().replaceAll("\\s+", " "))
                .contains("The check 'logged' failed", "skipped message", "drydock report");
    }

    @Test
    @Tag("simulation")
    void aStaleTransactionNeedsTwoRequestsAndItsStoredHistoryGetsTheSameVerdicts() throws IOException {
        run(store("stale", "kind: txn-list-append"));

        assertThat(requests(storyThatFails("consistent")))
                .hasSize(2)
                .last()
                .asString()
                .matches("txn r \\d+");
        assertThat(Done.drydock("check", out().path(), "--consistency", "strict-serializable")
                        .status())
                .isEqualTo(1);
        assertThat(Done.drydock("check", out().path(), "--consistency", "serializable")
                        .status())
                .isZero();
        Path again = folder.resolve("again.edn");
        drydock("replay", out().path(), "--trial", 1, "--history", again);
        assertThat(again).hasSameTextualContentAs(out().file(RunFolder.HISTORY));
        assertThat(out().file(RunFolder.HISTORY_TABLE)).content().contains(",txn,");
    }

    @Test
    @Tag("simulation")
    void countersAndIdsGetStories() throws IOException {
        run(FLOOD.replace("broadcast", "pn-counter") + PARTITIONS);
        assertThat(requests(storyThatFails("converged")))
                .singleElement()
                .asString()
                .startsWith("add ");

        run(FLOOD.replace("broadcast", "unique-ids") + PARTITIONS);
        Scenario ids = storyThatFails("unique");
        assertThat(requests(ids)).containsExactly("generate", "generate");
        assertThat(ids.faults()).isEmpty();
    }

    @Test
    @Tag("simulation")
    void aNodeThatStaysBehindGetsAStoryWithTheWholeQuietTime() throws IOException {
        run(RAFT.replace("local-reads", "empty-heartbeats")
                        .replace("timeout:", "quiet: 12s, timeout:")
                        .replace("40/s", "10/s")
                        .replace("count: 5", "count: 3")
                + "faults: [{ at: 3s, pause: any, for: 1s }, { at: 9s, oneWay: { from: others, to: any }, for: 5s }]");

        Scenario story = storyThatFails("Catches Up");
        assertThat(requests(story)).hasSizeLessThanOrEqualTo(2);
        assertThat(story.faults()).hasSizeBetween(1, 2);
        assertThat(story.workload().orElseThrow().quietNanos()).hasValue(12_000_000_000L);
    }

    @Test
    @Tag("simulation")
    void listingWhatWasDrawnRepeatsTheTrial() {
        ScenarioRun run = read(RAFT + """
            faults:
              - { random: [partition, oneWay, pause, crash, loss, topology], every: 300ms, lasting: 400ms, until: 11s }
              - { from: 1s, every: 4s, partition: [any, any], for: 1s }
              - { rollingRestart: all, every: 2s, for: 100ms }
            """);
        Scenario scenario = run.loaded().scenario();
        long seed = TrialSeeds.of(1, 1);
        WatchedTrial drawn = new WatchedTrial(scenario.trial(run.protocols()), seed, () -> false);

        StoryFile file = new StoryFile(scenario, run.protocols(), "linearizable");
        String text = file.text(new Plot(1, 1, 5, drawn.requests, drawn.faults, List.of()));
        WatchedTrial listed = new WatchedTrial(file.read(text), seed, () -> false);

        assertThat(listed.requests).hasSizeGreaterThan(400).isEqualTo(drawn.requests);
        // Each trial loads the classes of a guest anew, so their messages are equal only as text.
        assertThat(listed.losses).hasSizeGreaterThan(20).hasToString(drawn.losses.toString());
        TrialRecord again = listed.record().orElseThrow();
        assertThat(again.faults()).isEqualTo(drawn.record().orElseThrow().faults());
    }

    @Test
    @Tag("simulation")
    void theSearchIsDeterministicAndKeepsItsBestStoryWhenItIsStopped() {
        ScenarioRun run = read(FLOOD + PARTITIONS);
        ShortStories.Search search = ShortStories.ofFailure(run.run(), run).orElseThrow();
        AtomicInteger asked = new AtomicInteger();

        ShortStory whole = search.until(() -> asked.incrementAndGet() < 0).orElseThrow();
        assertThat(search.until(() -> false)).contains(whole);

        // The last questions come when the story is complete, so go back until a stop cuts the search short.
        ShortStory early = whole;
        for (int before = 4; early.minimal(); before *= 2) {
            AtomicInteger left = new AtomicInteger(asked.get() - before);
            early = search.until(() -> left.decrementAndGet() < 0).orElseThrow();
        }
        assertThat(early.isTold()).isTrue();
        assertThat(whole.minimal()).isTrue();
        assertThat(early.minimal()).isFalse();
        assertThat(search.until(() -> true).orElseThrow().isTold()).isFalse();
    }

    @Test
    void theWorkForAStoryDoesNotGrowWithWhatFollowsTheWrongAnswer() {
        List<Integer> work = Stream.of("2s", "20s")
                .map(duration -> {
                    ScenarioRun run =
                            read(FLOOD.replace("broadcast", "unique-ids").replace("12s", duration));
                    AtomicInteger asked = new AtomicInteger();
                    ShortStory story = ShortStories.ofFailure(run.run(), run)
                            .orElseThrow()
                            .until(() -> asked.incrementAndGet() < 0)
                            .orElseThrow();
                    assertThat(story.minimal()).isTrue();
                    return asked.get();
                })
                .toList();

        assertThat(work.getLast()).isEqualTo(work.getFirst());
    }

    @Test
    void aSearchThatIsStoppedAtOnceTellsAWrongAnswerFromTheRecord() {
        assertThat(recorded(RAFT + PARTITIONS, "linearizable"))
                .anyMatch(text -> text.contains("A partition splits the nodes: n"))
                .anyMatch(text -> text.matches(".* asks a node to read k\\d; it gets .*"));
        assertThat(recorded(FLOOD.replace("broadcast", "unique-ids") + PARTITIONS, "unique"))
                .singleElement()
                .asString()
                .endsWith("A client gets a wrong answer.");
    }

    /** Returns the steps of a story that had no time, once its file has failed in the same way. */
    private List<String> recorded(String scenario, String check) {
        ScenarioRun run = read(scenario);
        GuestStory search = (GuestStory) ShortStories.ofFailure(run.run(), run).orElseThrow();
        ShortStory story = search.until(() -> true).orElseThrow();

        assertThat(story.violation()).startsWith("the check '" + check);
        assertThat(story.minimal()).isFalse();
        assertThat(story.playOptions()).startsWith(" --trial " + search.trial().number());
        assertThat(read(story.script())
                        .run()
                        .variants()
                        .getFirst()
                        .trials()
                        .getLast()
                        .traceHash())
                .isEqualTo(search.trial().traceHash());
        return story.steps().stream().map(ShortStory.Step::text).toList();
    }

    @Test
    @Tag("simulation")
    void exploreFindsAWrongRaftAndSavesItsStory() {
        Path saved = folder.resolve("bug.yaml");
        Done wrong =
                drydock("explore", "small-raft", "mistake=local-reads", "--random", "--crashes", 0, "--save", saved);

        assertThat(wrong.status()).as(wrong.err()).isEqualTo(1);
        assertThat(wrong.out()).contains("breaks the check linearizable");
        for (ScenarioText text : List.of(ScenarioText.read(saved), new ScenarioText("out", wrong.out()))) {
            assertThat(requests(fails(text, "linearizable"))).hasSizeLessThanOrEqualTo(4);
        }

        Done right = drydock("explore", "small-raft", "--random", "--crashes", 0, "--schedules", 3, "--json");
        assertThat(right.status()).as(right.out()).isZero();
        assertThat(right.json().at("/random/acknowledgedWrites").asInt()).isGreaterThan(20);
    }

    @Test
    void exploreRefusesWhatItCannotDoAndNamesTheCommandThatWorks() {
        Done all = drydock("explore", "flood", "--workload", "broadcast", "--writes", 2);
        assertThat(all.status()).isEqualTo(2);
        assertThat(all.err()).contains("never merge", "drydock explore flood --random --workload broadcast --plugin");

        assertThat(drydock("explore", "flood", "--random", "--writes", 2).err()).contains("no use for --writes");

        Done unasked = Done.drydock("explore", "program", "run=./node", "--random");
        assertThat(unasked.status()).isEqualTo(2);
        assertThat(unasked.err()).contains("./node", "--allow-programs");
    }

    @Test
    @Tag("simulation")
    void listedRequestsMustFitTheirWorkload() throws IOException {
        String start = "scenario: A\nnodes: { group: { protocol: flood } }\nworkload: { kind: broadcast, requests: ";

        assertThat(run(start + "[{ at: 1s, to: n1, send: write k 1 }] }").err()).contains("not 'write k 1'");
        assertThat(run(start + "[{ at: 1s, to: n4, send: read }] }").err()).contains("n4");
        assertThat(run(start + "[{ at: 2s, to: n1, send: read }, { at: 1s, to: n1, send: broadcast 1 }] }")
                        .err())
                .contains("move 'broadcast 1' up");
        assertThat(run(start + "[&a { at: 1s, to: n1, send: broadcast 1 }, *a] }")
                        .err())
                .contains("listed twice");
    }

    private Done run(String scenario) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), scenario);
        return drydock("run", file, "--out", out().path(), "--no-report", "--jobs", 1, "--story-time", "1h");
    }

    private Done playTheStory(String typed) {
        InputStream keyboard = System.in;
        System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
        try {
            return drydock(Stream.concat(
                            Stream.of("play", out().file("failure.yaml")),
                            Stream.of(story().playOptions().strip().split(" ")))
                    .toArray());
        } finally {
            System.setIn(keyboard);
        }
    }

    private Done drydock(Object... words) {
        return Done.drydock(
                Stream.concat(Stream.of(words), Stream.of("--plugin", plugin)).toArray());
    }

    private RunFolder out() {
        return new RunFolder(folder.resolve("out"));
    }

    private ShortStory story() {
        return ShortStory.of(out().read()).orElseThrow();
    }

    private ScenarioRun read(String text) {
        return ScenarioRun.of(new ScenarioText("s.yaml", text), List.of(), List.of(plugin));
    }

    private Scenario storyThatFails(String check) {
        return fails(ScenarioText.read(out().file("failure.yaml")), check);
    }

    private Scenario fails(ScenarioText text, String check) {
        ScenarioRun run = read(text.text());
        assertThat(run.loaded().remarks()).isEmpty();
        assertThat(Failure.of(run.run()))
                .as(text.text())
                .anyMatch(failure -> failure.what().equals(check) && failure.isOfCheck());
        return run.loaded().scenario();
    }

    private static List<String> requests(Scenario scenario) {
        return scenario.workload().orElseThrow().requests().orElseThrow().stream()
                .map(ListedRequest::send)
                .toList();
    }
}
