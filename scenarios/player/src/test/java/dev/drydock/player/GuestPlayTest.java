package dev.drydock.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.guest.Host;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramStarter;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The player shows a trial of guests from its tape alone. */
class GuestPlayTest {
    private static final long MILLI = 1_000_000;
    private static final JsonMapper JSON = new JsonMapper();

    private static final String SCENARIO = """
            scenario: Two guests
            duration: 1s
            measure: { start: cold }
            network: { latency: 1ms }
            nodes:
              group: { protocol: program, count: 2 }
              program: { run: [unused] }
            """;

    private final Player player = new Player(Protocols.builtIn().allowing(new Starter()), name -> name);
    private int booted;
    private int closed;
    private int calls;
    private long failsAt = Long.MAX_VALUE;

    private final class Starter implements ProgramStarter {
        @Override
        public Guest boot(ProgramOptions options, Start start, Host host) {
            return new Pinging(start.self(), host);
        }

        @Override
        public Optional<String> whyOnlyRealTime() {
            return Optional.empty();
        }

        @Override
        public String digest(ProgramOptions options) {
            return "";
        }

        @Override
        public String describe(Object message) {
            return "ping";
        }
    }

    /** Polls every millisecond. n1 pings n0 every 300 ms, and n0 counts the pings. */
    private final class Pinging implements Guest {
        private final NodeId self;
        private final Host host;
        private int pings;

        Pinging(NodeId self, Host host) {
            this.self = self;
            this.host = host;
            booted++;
            host.log("hello\n\u001b[1mbold\u001b[0m \u001b]0;title");
            host.schedule(MILLI, () -> poll(1));
        }

        private void poll(int number) {
            calls++;
            if (host.now() >= failsAt && self.number() == 2) {
                host.log("panic");
                throw new GuestFailure("n0 exited with status 2.\nIts last lines");
            }
            if (number % 300 == 0 && self.number() == 1) {
                host.send(new NodeId(2), "{\"type\":\"ping\",\"n\":" + number + "}");
            }
            host.schedule(MILLI, () -> poll(number + 1));
        }

        @Override
        public void receive(NodeId from, Object message) {
            calls++;
            host.log("got ping " + ++pings);
        }

        @Override
        public void request(ClientRequest request) {
            host.reply(
                    request.id(),
                    switch (request.command()) {
                        case WorkloadCommand.ReadCounter read -> new Reply.Answered(new WorkloadResult.Count(-7));
                        case WorkloadCommand add -> new Reply.Answered(new WorkloadResult.Acknowledged());
                        case KeyValueCommand.Get get -> new Reply.Answered(new KeyValueResult.Found(Optional.empty()));
                        default -> Reply.unknown("timed out");
                    });
        }

        @Override
        public StateView view() {
            calls++;
            return StateView.of(List.of(new StateView.Fact("pings", Integer.toString(pings))));
        }

        @Override
        public void close() {
            closed++;
        }
    }

    private void begin(String more, String... settings) {
        ScenarioText text = new ScenarioText("two.yaml", SCENARIO + more);
        player.open(new Situation.OfTrial(
                "two.yaml",
                text,
                List.of(settings),
                1,
                1,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty()));
    }

    private void open(String more, String... settings) {
        begin(more, settings);
        assertThat(player.advance(() -> false)).isFalse();
    }

    private JsonNode scene(int position) {
        return JSON.valueToTree(player.scene(position, 0, 9));
    }

    private List<String> all(String field) {
        return IntStream.rangeClosed(1, player.steps())
                .mapToObj(position -> scene(position).get("last").path(field))
                .flatMap(value -> value.isArray() ? value.valueStream() : List.of(value).stream())
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void idleWakesAreLeftOut() {
        open("");
        assertThat(all("title"))
                .startsWith("n1 starts", "n0 starts")
                .contains("n1 boots", "n0 boots")
                .containsSequence("n1 wakes up", "n0 receives ping from n1")
                .hasSize(10);
        assertThat(player.overview().get("kinds")).isEqualTo(List.of("ping"));
        assertThat(player.digest(0, 1_000 * MILLI)).isEmpty();
    }

    @Test
    void goingBackRunsNoGuest() {
        open("faults: [{ at: 750ms, crash: n0, for: 100ms }]\n");
        int before = calls;
        for (int position = player.steps(); position >= 0; position--) {
            scene(position);
        }
        player.entry(1);
        JsonNode second = scene(player.at(720 * MILLI));
        JsonNode down = scene(player.at(800 * MILLI)).at("/nodes/1");

        assertThat(List.of(booted, closed, calls)).containsExactly(3, 3, before);
        assertThat(second.at("/nodes/1/facts/0").toString())
                .isEqualTo("{\"name\":\"pings\",\"value\":\"2\",\"before\":\"1\"}");
        assertThat(second.at("/last/stderr/0").asString()).isEqualTo("got ping 2");
        assertThat(second.at("/last/whole/0").asString()).isEqualTo("from n1: {\"type\":\"ping\",\"n\":600}");
        assertThat(second.at("/nodes/1").has("timers")).isFalse();
        assertThat(down.propertyNames()).containsExactly("name", "condition", "stderr");
        assertThat(down.get("stderr").findValuesAsString("text"))
                .containsExactly("hello", "bold \\u001b]0;title", "got ping 1", "got ping 2");
    }

    @Test
    void aTrialThatIsLeftClosesItsGuests() {
        begin("");
        assertThat(player.advance(() -> true)).isTrue();
        assertThat(List.of(booted, closed)).containsExactly(1, 0);
        begin("");
        assertThat(closed).isEqualTo(1);
        player.advance(() -> true);
        player.close();
        assertThat(player.advance(() -> false)).isFalse();
        assertThat(List.of(booted, closed)).containsExactly(2, 2);
    }

    @Test
    void aGuestThatFailsCanBeFollowedUpToItsLastLine() {
        failsAt = 400 * MILLI;
        open("");
        assertThat(player.overview().get("notes"))
                .isEqualTo(List.of("The trial ends early, at 0.402 s: n0 exited with status 2."));

        JsonNode last = scene(player.find("broken", 0, true)).get("last");
        assertThat(last.at("/stderr/0").asString()).isEqualTo("panic");
        assertThat(last.at("/broken/0").asString()).isEqualTo("The node is broken: n0 exited with status 2.");
    }

    @Test
    void aTrialInRealTimeSaysThatItIsANewOne() {
        open("", "nodes.program.time=real");
        assertThat(player.overview().get("notes").toString()).contains("This is a new trial", "real time");
    }

    @Test
    void takingOverIsRefusedBeforeAnyGuestBoots() {
        open("");
        assertThatThrownBy(() -> player.performAt(6, "crash n1"))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("cannot be taken over");
        assertThat(booted).isEqualTo(2);
        assertThat(player.isByHand()).isFalse();
    }

    @Test
    void anUnknownOutcomeIsNoWrite() {
        open("workload: { arrivals: { constant: 20/s } }\n");
        assertThat(all("answers"))
                .anyMatch(text -> text.contains("timed out"))
                .noneMatch(text -> text.contains("written"));
    }

    @Test
    void otherWorkloadsHaveWordsAndTheirFailuresAreFound() {
        open("workload: { kind: g-counter, quiet: 100ms, arrivals: { constant: 20/s } }\n");
        assertThat(all("title")).anyMatch(title -> title.matches("n. is asked by a client: add \\d"));
        assertThat(all("answers"))
                .contains("answers the client: the counter is -7")
                .anyMatch(text -> text.matches("answers the client: add \\d is acknowledged"));
        assertThat(scene(player.find("broken", 0, true)).at("/last/broken").toString())
                .contains("-7");
    }
}
