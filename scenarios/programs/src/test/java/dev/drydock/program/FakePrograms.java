package dev.drydock.program;

import dev.drydock.program.child.Child;
import dev.drydock.program.child.Turn;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs a scenario whose programs are Java code that reads and writes their lines. */
final class FakePrograms {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SCENARIO = """
        scenario: Fake programs
        duration: 1s
        network: { latency: 1ms }
        nodes: { group: { protocol: program, count: 3 }, program: { run: [sh] } }
        workload: { arrivals: { poisson: 60/s }, keys: { uniform: 2 }, operations: { read: 40%, write: 30%, cas: 30% } }
        measure: { trials: 1, start: cold }
        """;

    final List<Node> booted = new ArrayList<>();
    private final BiConsumer<Node, JsonNode> behaviour;

    /** @param behaviour handles each message; a turn without one gets a missing node */
    FakePrograms(BiConsumer<Node, JsonNode> behaviour) {
        this.behaviour = behaviour;
    }

    /** One process. */
    final class Node implements Child {
        final List<JsonNode> heard = new ArrayList<>();
        final List<String> output = new ArrayList<>();
        final List<String> errors = new ArrayList<>();
        OptionalLong deadline = OptionalLong.empty();
        Optional<Turn.End> end = Optional.empty();
        String id;
        long now;
        long wall;
        boolean closed;

        @Override
        public Turn advance(long sinceBoot, long wallClock, Optional<String> line) {
            now = sinceBoot;
            wall = wallClock;
            JsonNode message = line.map(JSON::readTree).orElse(JSON.missingNode());
            line.ifPresent(any -> heard.add(message));
            id = heard.getFirst().at("/body/node_id").asString();
            behaviour.accept(this, message);
            Turn turn = new Turn(output, errors, deadline, end);
            output.clear();
            errors.clear();
            return turn;
        }

        /** Answers with these fields, written with single quotes. */
        void answer(JsonNode request, String fields) {
            print("{'src':'%s','dest':%s,'body':{%s,'in_reply_to':%s}}"
                    .formatted(id, request.get("src"), fields, request.at("/body/msg_id")));
        }

        void print(String line) {
            output.add(line.replace('\'', '"'));
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    /** Returns programs that answer {@code init} themselves. */
    static FakePrograms initialised(BiConsumer<Node, JsonNode> behaviour) {
        return new FakePrograms((node, message) -> {
            if (type(message).equals("init")) {
                node.answer(message, "'type':'init_ok'");
            } else {
                behaviour.accept(node, message);
            }
        });
    }

    /** Returns the first process of a node. */
    Node node(String id) {
        return booted.stream().filter(node -> id.equals(node.id)).findFirst().orElseThrow();
    }

    static String type(JsonNode message) {
        return message.at("/body/type").asString("");
    }

    static ScenarioRun read(Programs programs, String... settings) {
        return ScenarioRun.of(
                new ScenarioText("fake.yaml", SCENARIO),
                Stream.of(settings).map(Setting::parse).toList(),
                Protocols.builtIn().allowing(programs));
    }

    RunRecord run(String... settings) {
        return read(
                        new Programs(
                                launch -> {
                                    booted.add(new Node());
                                    return booted.getLast();
                                },
                                Optional::empty),
                        settings)
                .run();
    }
}
