package dev.drydock.program;

import static dev.drydock.program.FakePrograms.type;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.program.FakePrograms.Node;
import dev.drydock.program.child.Turn;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.NodeResource;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Goal: programs get Maelstrom's protocol, and each way to break it gets its message. Method: whole runs of fake programs. */
class ProgramsTest {
    private static final long MILLI = 1_000_000;

    private final Map<Node, Map<JsonNode, JsonNode>> stores = new HashMap<>();

    private void serve(Node node, JsonNode request) {
        Map<JsonNode, JsonNode> store = stores.computeIfAbsent(node, any -> new HashMap<>());
        JsonNode body = request.get("body");
        JsonNode old = store.get(body.get("key"));
        String type = type(request);
        if (!type.equals("write") && old == null) {
            node.answer(request, "'type':'error','code':20");
        } else if (type.equals("read")) {
            node.answer(request, "'type':'read_ok','value':" + old);
        } else if (type.equals("cas") && !old.equals(body.get("from"))) {
            node.answer(request, "'type':'error','code':22");
        } else {
            store.put(body.get("key"), body.get(type.equals("cas") ? "to" : "value"));
            node.answer(request, "'type':'" + type + "_ok'");
        }
    }

    /** The others pass requests on with the client as their source, and n0 answers that client. */
    private void forwardToN0(Node node, JsonNode request) {
        if (node.id.equals("n0")) {
            serve(node, request);
        } else {
            node.print("{'src':%s,'dest':'n0','body':%s}".formatted(request.get("src"), request.get("body")));
        }
    }

    private static Verdict.Status status(RunRecord run, String check) {
        return run.variants().getFirst().trials().getFirst().verdicts().stream()
                .filter(verdict -> verdict.name().equals(check))
                .findFirst()
                .orElseThrow()
                .status();
    }

    @Test
    void aNodeMayAnswerTheClientOfAnother() {
        RunRecord run = FakePrograms.initialised(this::forwardToN0).run();

        assertThat(status(run, "linearizable")).isEqualTo(Verdict.Status.HELD);
        assertThat(run.variants().getFirst().trials().getFirst().measures()).containsEntry("operations.unknown", 0.0);
    }

    @Test
    void onlyAFailingTrialIsRepeatedToItsEnd() {
        FakePrograms passing = FakePrograms.initialised(this::forwardToN0);
        FakePrograms failing = FakePrograms.initialised(this::serve);

        assertThat(passing.run("duration=5s").variants().getFirst().verdicts())
                .extracting(Verdict::detail)
                .contains("the first 2 s of trial 1 ran twice with the same messages");
        assertThat(status(failing.run("duration=5s"), "repeatable")).isEqualTo(Verdict.Status.HELD);
        assertThat(passing.booted.getLast().now).isLessThan(3_500 * MILLI);
        assertThat(failing.booted.getLast().now).isGreaterThan(4_500 * MILLI);
    }

    @Test
    void aDifferenceInTheFirstSecondsIsFound() {
        int[] sent = {0};
        FakePrograms programs = FakePrograms.initialised((node, request) -> {
            if (type(request).equals("count")) {
                return;
            }
            forwardToN0(node, request);
            if (node.now > 1_500 * MILLI) {
                node.print("{'src':'%s','dest':'n0','body':{'type':'count','sent':%d}}".formatted(node.id, sent[0]++));
            }
        });

        assertThat(status(programs.run("duration=3s"), "repeatable")).isEqualTo(Verdict.Status.UNDECIDED);
    }

    @Test
    void theSmallerHalfUsuallyHoldsTheNodeThatActsLikeALeader() {
        RunRecord run = FakePrograms.initialised((node, message) -> {
                    if (node.id.equals("n2")) {
                        node.print("{'src':'n2','dest':'n1','body':{'type':'beat'}}");
                    }
                })
                .run(
                        "nodes.group.count=5",
                        "nodes.program.runTwice=false",
                        "faults=[{ from: 600ms, every: 10ms, split: [majority], for: 5ms }]");

        assertThat(run.variants().getFirst().trials().getFirst().faults())
                .hasSize(40)
                .filteredOn(band -> band.disruption().sides().getFirst().contains("n2"))
                .hasSizeBetween(28, 39);
    }

    @Test
    void separateStoresAreNotLinearizable() {
        assertThat(status(FakePrograms.initialised(this::serve).run(), "linearizable"))
                .isEqualTo(Verdict.Status.BROKEN);
    }

    @Test
    void keysAndValuesAreSmallIntegers() {
        FakePrograms programs = FakePrograms.initialised(this::forwardToN0);
        programs.run();

        assertThat(programs.node("n0").heard.stream().skip(1).map(message -> message.get("body")))
                .anyMatch(body -> body.has("from"))
                .anyMatch(body -> body.path("value").asInt(-1) == 0)
                .noneMatch(body -> body.has("from") && body.get("from").longValue() < 0)
                .allSatisfy(body -> assertThat(body.properties())
                        .filteredOn(field -> !field.getKey().equals("type"))
                        .allMatch(field -> field.getValue().isInt()));
    }

    @ParameterizedTest
    @CsvSource({"n0", "n3"})
    void theLastNodeIsN0AndItsLinksAreCutWhateverTheSourceSays(String name) {
        FakePrograms programs = FakePrograms.initialised(this::forwardToN0);
        RunRecord run = programs.run("faults=[{ at: 0s, isolate: " + name + " }]", "workload.timeout=100ms");
        assertThat(run.variants()
                        .getFirst()
                        .trials()
                        .getFirst()
                        .faults()
                        .getFirst()
                        .what())
                .isEqualTo("isolate n0");

        assertThat(programs.booted.subList(0, 3))
                .extracting(node -> node.id)
                .containsExactlyInAnyOrder("n1", "n2", "n0");
        assertThat(programs.booted.getFirst().heard.getFirst().at("/body/node_ids"))
                .hasToString("[\"n0\",\"n1\",\"n2\"]");
        List<String> askedN1 = calls(programs.node("n1"));
        assertThat(askedN1).isNotEmpty();
        assertThat(calls(programs.node("n0"))).isNotEmpty().doesNotContainAnyElementsOf(askedN1);
    }

    @Test
    void theMeasuresOfN0HaveItsNameAndStillItsNumber() {
        VariantRecord variant = FakePrograms.initialised(this::forwardToN0)
                .run("nodes.cpu.perMessage=1ms", "expect=[utilisation.cpu.n0 > 0%, utilisation.cpu.n3 > 0%]")
                .variants()
                .getFirst();

        assertThat(variant.expectations()).hasSize(2).allMatch(each -> each.status() == Verdict.Status.HELD);
        assertThat(Variants.nodes(variant, NodeResource.CPU)).containsExactly("n0", "n1", "n2");
        assertThat(Variants.aliases(variant)).contains("utilisation.cpu.n3");
        Map<String, Double> measures = variant.trials().getFirst().measures();
        assertThat(measures.get("utilisation.cpu.n0"))
                .isEqualTo(measures.get("utilisation.cpu.n3"))
                .isGreaterThan(measures.get("utilisation.cpu.n1"));
    }

    private static List<String> calls(Node node) {
        return node.heard.stream()
                .skip(1)
                .map(message -> message.get("src") + " " + message.at("/body/msg_id"))
                .toList();
    }

    @Test
    void idsMayBeThoseOfReportsAndEachBootGetsInit() {
        FakePrograms programs =
                FakePrograms.initialised((node, request) -> node.answer(request, "'type':'error','code':11"));
        programs.run("nodes.program.firstId=n1", "faults=[{ at: 200ms, crash: n3, for: 100ms }]");

        assertThat(programs.booted.subList(0, 4))
                .extracting(node -> node.id)
                .containsExactlyInAnyOrder("n1", "n2", "n3", "n3");
        assertThat(programs.booted).allMatch(node -> node.closed);
    }

    @Test
    void requestsWaitForInitOk() {
        FakePrograms programs = new FakePrograms((node, message) -> {
            if (type(message).equals("init")) {
                node.deadline = OptionalLong.of(300 * MILLI);
            } else if (message.isMissingNode()) {
                node.deadline = OptionalLong.empty();
                node.answer(node.heard.getFirst(), "'type':'init_ok'");
            } else if (node.now < 300 * MILLI) {
                node.print("too early");
            } else {
                serve(node, message);
            }
        });

        assertThat(status(programs.run("nodes.group.count=1"), "linearizable")).isEqualTo(Verdict.Status.HELD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        got a request                                         | printed a line that is not JSON
        {'src':'n1'} {'src':'n1'}                             | printed a line that is not JSON
        {'src':'','dest':'n2','body':{}}                      | sent a message from "", which does not exist
        {'src':'n1','dest':'n2','body':{},'type':'a'}         | it has the field type outside its body
        {'src':'n1','dest':'n2','body':{},'id':null}          | it has an id that is not an integer
        {'src':'n1','dest':'c9999','body':{}}                 | sent a message to "c9999", which does not exist
        [1, 2]                                                | printed JSON that is not a message: it has no string src
        {'src':'n1','dest':'n2','body':3}                     | printed JSON that is not a message: it has no object body
        {'src':'n1','dest':'n3','body':{}}                    | sent a message to "n3", which does not exist; dest must be a node of node_ids (n0 to n2)
        {'src':'n1','dest':'c0','body':{'type':'write_ok'}}   | sent write_ok to c0 without in_reply_to
        {'src':'n1','dest':'c0','body':{'type':'write_ok','in_reply_to':0}} | sent write_ok to c0 with an in_reply_to that fits no request
        """)
    void aWrongLineIsQuoted(String line, String message) {
        FakePrograms programs = FakePrograms.initialised((node, request) -> node.print(line));

        fails(programs, message, line.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'type':'write_ok'                  | answered read with the type "write_ok"; it must be read_ok or error
        'type':'read_ok','value':1,'msg_id':null | answered read with msg_id null
        'value':1                          | answered read with no type
        'type':'read_ok'                   | answered read with no field value
        'type':'read_ok','value':1,'key':0 | answered read with the field key
        """)
    void aWrongAnswerIsExplained(String fields, String message) {
        fails(
                FakePrograms.initialised((node, request) -> {
                    if (type(request).equals("read")) {
                        node.answer(request, fields);
                    }
                }),
                message,
                "\"type\":\"read\"");
    }

    @Test
    void eachClientCountsItsMessagesAndSlowOnesDoNotLowerThePace() {
        FakePrograms programs = FakePrograms.initialised(this::serve);
        programs.run(
                "nodes.group.count=1",
                "network.latency=25ms",
                "workload.arrivals={ paced: { clients: 10, rate: 100/s } }");
        List<Integer> ids = programs.node("n0").heard.stream()
                .filter(message -> message.get("src").asString().equals("c1"))
                .map(message -> message.at("/body/msg_id").intValue())
                .toList();
        assertThat(ids).startsWith(1, 2, 3);
        assertThat(programs.node("n0").heard).hasSizeBetween(85, 115);
    }

    @Test
    void nodesBootApartAndEachStageOfTheSetUpWaitsForAll() {
        List<String> stages = new ArrayList<>();
        List<Long> boots = new ArrayList<>();
        new FakePrograms((node, message) -> {
                    JsonNode request = node.heard.getLast();
                    String type = type(request);
                    stages.add(type.matches("init|topology") ? type : "load");
                    if (type(message).equals("init")) {
                        boots.add(node.wall / MILLI);
                    }
                    boolean waits = node.id.equals("n1") && type(message).matches("init|topology");
                    node.deadline = waits ? OptionalLong.of(node.now + 1500 * MILLI) : OptionalLong.empty();
                    if (!waits) {
                        node.answer(
                                request, "'type':'" + type + "_ok'" + (type.equals("read") ? ",'messages':[]" : ""));
                    }
                })
                .run("workload={ kind: broadcast }", "measure.start=running", "nodes.program.runTwice=false");

        assertThat(boots).hasSize(3).doesNotHaveDuplicates();
        assertThat(stages.lastIndexOf("init")).isLessThan(stages.indexOf("topology"));
        assertThat(stages.lastIndexOf("topology")).isLessThan(stages.indexOf("load"));
    }

    @Test
    void aCrashShowsBothEndsOfALongStack() {
        fails(
                FakePrograms.initialised((node, request) -> {
                    IntStream.range(0, 100).forEach(line -> node.errors.add("line " + line + "\u001b"));
                    node.end = Optional.of(new Turn.End(Turn.Kind.EXITED, "exited with status 2"));
                }),
                "exited with status 2",
                "line 0\\u001b",
                "line 7",
                "(80 more)",
                "line 88",
                "line 99");
    }

    @Test
    void messagesThatCauseEachOtherWithoutEndAreAFlood() {
        fails(
                FakePrograms.initialised(
                        (node, message) -> node.print("{'src':'n1','dest':'" + node.id + "','body':{'type':'again'}}")),
                "was flooded",
                "again");
    }

    @Test
    void silenceAfterInitIsReportedAlsoInAShortTrial() {
        fails(new FakePrograms((node, message) -> {}), "did not answer init", "\"node_id\"");
    }

    private static void fails(FakePrograms programs, String message, String... quoted) {
        assertThatThrownBy(programs::run)
                .matches(thrown -> GuestFailure.in(thrown).isPresent())
                .hasMessageFindingMatch("stopped at \\d+\\.\\d{3} s: n\\d")
                .hasMessageContaining(message)
                .hasMessageContainingAll(quoted);
        assertThat(programs.booted).isNotEmpty().allMatch(node -> node.closed);
    }

    @Test
    void whatVirtualTimeRefusesIsNoFailureOfTheProgram() {
        FakePrograms programs = new FakePrograms(
                (node, message) -> node.end = Optional.of(new Turn.End(Turn.Kind.REFUSED, "opened a socket")));

        assertThatThrownBy(programs::run)
                .isInstanceOf(InputException.class)
                .hasMessageContaining(" opened a socket")
                .matches(thrown -> GuestFailure.in(thrown).isEmpty());
    }

    @Test
    void realTimeInPlaceOfVirtualTimeIsAnnouncedWithWhatItCannotDo() {
        Programs programs = new Programs(launch -> null, () -> Optional.of("it needs Linux"));
        ScenarioRun run = FakePrograms.read(programs, "faults=[{ at: 0.5s, clock: n1, jump: 1s }]");

        assertThat(run.loaded().remarks())
                .extracting(Object::toString)
                .anyMatch(text ->
                        text.startsWith("nodes.program.time cannot be virtual") && text.contains("it needs Linux"))
                .anyMatch(text -> text.startsWith("faults[0] has a clock fault without effect"));
        assertThat(FakePrograms.read(programs, "nodes.program.time=real")
                        .loaded()
                        .remarks())
                .isEmpty();
    }
}
