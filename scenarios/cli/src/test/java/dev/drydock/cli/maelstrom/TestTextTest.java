package dev.drydock.cli.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.cli.run.FailedNode;
import dev.drydock.program.Programs;
import dev.drydock.program.child.Child;
import dev.drydock.program.child.Turn;
import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a test says about nodes that are Java code; no program is started. */
final class TestTextTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final TextStyle STYLE = new TextStyle(false, true, 80);
    private static final String SILENT = "";
    private static final String CRASH = "crash";

    /** @param answers gives the fields of the answer to a request's body, with single quotes; the body also names the node */
    private record Node(Map<JsonNode, JsonNode> store, BiFunction<Map<JsonNode, JsonNode>, JsonNode, String> answers)
            implements Child {
        @Override
        public Turn advance(long sinceBoot, long wallClock, Optional<String> line) {
            JsonNode request = JSON.readTree(line.orElseThrow());
            JsonNode body = ((ObjectNode) request.get("body")).set("node", request.get("dest"));
            String type = body.get("type").asString();
            String fields = type.matches("init|topology") ? "'type':'" + type + "_ok'" : answers.apply(store, body);
            if (fields.equals(CRASH)) {
                Turn.End end = new Turn.End(Turn.Kind.EXITED, "exited with status 2");
                return new Turn(List.of(), List.of("panic"), OptionalLong.empty(), Optional.of(end));
            }
            String answer = "{'src':%s,'dest':%s,'body':{%s,'in_reply_to':%s}}"
                    .formatted(request.get("dest"), request.get("src"), fields, body.get("msg_id"));
            List<String> output = fields.equals(SILENT) ? List.of() : List.of(answer.replace('\'', '"'));
            return new Turn(output, List.of(), OptionalLong.empty(), Optional.empty());
        }

        @Override
        public void close() {}
    }

    private static String serve(Map<JsonNode, JsonNode> store, JsonNode body) {
        String type = body.get("type").asString();
        JsonNode old = store.get(body.get("key"));
        if (!type.equals("write") && old == null) {
            return "'type':'error','code':20";
        } else if (type.equals("read")) {
            return "'type':'read_ok','value':" + old;
        } else if (type.equals("cas") && !old.equals(body.get("from"))) {
            return "'type':'error','code':22";
        }
        store.put(body.get("key"), body.get(type.equals("cas") ? "to" : "value"));
        return "'type':'" + type + "_ok'";
    }

    private static String echo(Map<JsonNode, JsonNode> unused, JsonNode body) {
        return "'type':'echo_ok','echo':" + body.get("echo");
    }

    /** Returns the result as one line. */
    private static String test(
            String line, BiFunction<Map<JsonNode, JsonNode>, JsonNode, String> answers, String... settings) {
        TestOptions test = new TestOptions();
        new CommandLine(test)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(("--bin node --time-limit 4 " + line).split(" ", -1));
        test.check();
        RunRecord run = ScenarioRun.of(
                        new ScenarioText("test.yaml", TestScenario.of(test, List.of("sh"), Path.of("."))),
                        Stream.of(settings).map(Setting::parse).toList(),
                        Protocols.builtIn()
                                .allowing(new Programs(launch -> new Node(new HashMap<>(), answers), Optional::empty)))
                .repeatedBy("drydock run test.yaml")
                .run();
        return new TestText(test, run, STYLE)
                .render(Optional.empty(), List.of())
                .replaceAll("\\s+", " ");
    }

    @Test
    void silenceGetsItsCauseAndTheUsualReason() {
        for (String workload : List.of("broadcast", "echo", "lin-kv")) {
            assertThat(test("--node-count 2 -w " + workload, (store, body) -> SILENT))
                    .startsWith("Failed:")
                    .containsOnlyOnce("100 % of operations were abandoned; the largest cause:")
                    .contains("did not answer", "flushes standard output");
        }
    }

    @Test
    void runningOnceSaysWhatWasNotChecked() {
        assertThat(test("--node-count 1", TestTextTest::serve)).contains("Trial 1 ran twice");
        assertThat(test("--node-count 1 --run-once", TestTextTest::serve))
                .contains("Passed:", "No trial was run twice, so it is not known")
                .doesNotContain("Trial 1 ran twice");
    }

    @Test
    void aKeyThatIsNamedComesWithTheWayToSetIt() {
        assertThat(test("-w echo --node-count 1", TestTextTest::echo, "workload.clients.latency=3s"))
                .containsPattern("of the scenario file that this test wrote.* add --set workload\\.[a-z.]+=VALUE");
        assertThat(test("-w echo --node-count 1", TestTextTest::echo)).doesNotContain("--set");
    }

    @Test
    void refusalsAreNotBlamedOnFlushing() {
        assertThat(test("--node-count 1", (store, body) -> "'type':'error','code':11"))
                .contains("the largest cause: a node refused")
                .doesNotContain("flush");
    }

    @Test
    void aKindOfRequestThatNeverSucceedsFails() {
        assertThat(test(
                        "--node-count 1 --rate 20",
                        (store, body) -> body.has("from") ? "'type':'error','code':10" : serve(store, body)))
                .startsWith("Failed:")
                .contains("No cas (of ", "each kind of request must succeed");
    }

    @Test
    void aWrongAnswerNamesItsNodeWithoutAStory() {
        Map<JsonNode, JsonNode> shared = new HashMap<>();
        for (String liar : List.of("n0", "n1")) {
            shared.clear();
            assertThat(test(
                            "--node-count 3 --rate 20 --run-once",
                            (store, body) -> body.get("node").asString().equals(liar)
                                            && body.get("type").asString().equals("read")
                                    ? "'type':'read_ok','value':999"
                                    : serve(shared, body)))
                    .containsOnlyOnce("The wrong answer came from " + liar + ".");
        }
    }

    @Test
    void aStricterCheckSaysSoAndHowToMendIt() {
        assertThat(test(
                        "--node-count 1 -w txn-rw-register --consistency-models read-uncommitted",
                        (store, body) -> "'type':'txn_ok','txn':"
                                + body.get("txn").toString().replace("null", "0")))
                .contains("Failed:", "Maelstrom lets such a read pass", "must read as null");
    }

    private static String hoard(Map<JsonNode, JsonNode> store, JsonNode body) {
        if (!body.has("message")) {
            return "'type':'read_ok','messages':" + store.keySet();
        }
        store.put(body.get("message"), body);
        return "'type':'broadcast_ok'";
    }

    @Test
    void finalReadsAreCalledStricterOnlyIfMaelstromMayPassThem() {
        String line = "-w broadcast --node-count 2 --rate 20";
        assertThat(test(line + " --nemesis kill", TestTextTest::hoard))
                .contains("Failed:", "restarts without its memory")
                .doesNotContain("Maelstrom");
        assertThat(test(line + " --concurrency 1", TestTextTest::hoard))
                .contains("Maelstrom may miss this")
                .doesNotContain("memory");
        assertThat(test(
                        line,
                        (store, body) -> store.size() > 5 && !body.has("message")
                                ? "'type':'error','code':11"
                                : hoard(store, body)))
                .contains("n0 and n1 never answered", "Maelstrom ignores a final read");
        assertThat(test(line, (store, body) -> "'type':'error','code':11")).doesNotContain("Maelstrom ignores");
    }

    @Test
    void aPassSaysWhatHeld() {
        assertThat(test("--node-count 1", TestTextTest::serve)).contains("are linearizable.");
        assertThat(test("--node-count 1 --test-count 2", TestTextTest::serve))
                .contains("Passed:", "The history is linearizable in all 2 trials, with")
                .doesNotContain("nemesis", "undecided", "flush");
    }

    @Test
    void aPassSaysHowManyFaultsWereTried() {
        assertThat(test("-w echo --node-count 2 --nemesis partition --test-count 2", TestTextTest::echo))
                .contains("Passed:", "The nemesis tried 2 faults; other seeds try others (--test-count 20).");
        assertThat(test("-w echo --node-count 2 --nemesis partition --test-count 30", TestTextTest::echo))
                .containsPattern("tried (\\d+) faults in the first \\1 trials");
    }

    @Test
    void aPassNamesAnUndecidedCheck() {
        assertThat(test("--node-count 1 --nemesis pause", TestTextTest::serve, "faults=[{ at: 3.9s, crash: n1 }]"))
                .contains("Passed:", "The check progress is undecided (not checked: faults lasted until the end).");
    }

    @Test
    void aCrashBeginsWithWhatHappenedAndEndsWithTheCommand() {
        InputException thrown =
                catchThrowableOfType(InputException.class, () -> test("--node-count 1", (store, body) -> CRASH));
        String text = FailedNode.text(thrown, STYLE);

        assertThat(text)
                .startsWith("Failed: trial 1 stopped at 0.")
                .contains("n0 exited with status 2", "\n    panic\n")
                .endsWith("\nRepeat: drydock run test.yaml --trial 1\n");
        assertThat(text.lines().filter(row -> !row.startsWith("    "))).allMatch(row -> row.length() <= 80);
    }
}
