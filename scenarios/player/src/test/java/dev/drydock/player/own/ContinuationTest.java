package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.States;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Start;
import dev.drydock.record.MessageLoss;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: a play continues a trial with everything that its nodes have. Method: what happens next in the trial is made to
 * happen in the play, too, and must lead to the same states.
 */
class ContinuationTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String SCENARIO = """
            scenario: A crash and a slow disk
            seed: 7
            duration: 2s
            network: { latency: 1ms..3ms }
            nodes:
              group: { protocol: raft, count: 3 }
              disk: { sync: 2ms }
            workload: { arrivals: { poisson: 400/s } }
            faults:
              - { at: 600ms, crash: leader, for: 500ms }
              - { at: 1500ms, pause: n3, for: 400ms }
            """;

    private static OwnPlay open(String options, String scenario) {
        return OwnPlay.open(PROTOCOLS, "$ open crash.yaml " + options, name -> new ScenarioText(name, scenario));
    }

    private static TrialSpec spec(String scenario) {
        return spec(scenario, "cold");
    }

    private static TrialSpec spec(String scenario, String start) {
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("crash.yaml", scenario + "measure: { start: " + start + " }"), List.of())
                .variants()
                .getFirst()
                .scenario()
                .trial(PROTOCOLS);
    }

    @Test
    void aRequestBehindTheBacklogOfApplyingIsNotBlamedOnACrash() {
        Tape tape = new Tape(3);
        TrialRun run = Trials.of(spec("""
            scenario: backlog
            duration: 1s
            nodes: { group: { protocol: raft, count: 3, leader: n1 }, cpu: { perApply: 10ms }, raft: { maxPending: 20 } }
            workload: { arrivals: { constant: 150/s }, operations: { write: 100% } }
            """), 1, null, tape);
        while (run.step()) {
            // No node goes down.
        }
        assertThat(tape.messages().losses(0, Long.MAX_VALUE)).isEmpty();
        assertThat(IntStream.range(0, tape.messages().count())
                        .mapToObj(row -> String.valueOf(tape.messages().content(row))))
                .anyMatch(text -> text.contains("requests to apply"));
    }

    @Test
    void aMessageThatWaitsForTheProcessorBelongsToTheStepThatSentIt() {
        Tape tape = new Tape(3);
        TrialRun run = Trials.of(spec(SCENARIO.replace("disk: { sync: 2ms }", "cpu: { perSend: 1ms }")), 1, null, tape);
        while (run.step()) {
            // The leader is overloaded when it crashes.
        }
        Messages messages = tape.messages();
        for (int row = 0; row < messages.count(); row++) {
            assertThat(messages.from(row)).isIn(0, tape.node(messages.sentIn(row)));
        }
        assertThat(messages.losses(0, Long.MAX_VALUE)).anyMatch(loss -> loss.why() == MessageLoss.SENDER_DOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "raft, 1, 40, false",
        "raft, 2, 700, false",
        "raft, 1, 1900, false",
        "multi-paxos, 1, 900, false",
        "epaxos, 1, 800, false",
        "raft, 1, 40, true",
        "raft, 2, 700, true",
        "multi-paxos, 1, 900, true"
    })
    void whatHappensNextHasTheSameConsequences(String protocol, int trial, int step, boolean running) {
        String scenario = SCENARIO.replace("raft", protocol);
        TrialSpec spec = spec(scenario, running ? "running" : "cold");
        Tape tape = new Tape(3);
        TrialRun run = Trials.of(spec, TrialSeeds.of(7, trial), null, tape);
        while (tape.count() < step + 120 && run.step()) {
            // The next steps are what the play must do.
        }
        OwnPlay play = open(
                (running ? "--set measure.start=running " : "") + "--trial " + trial + " --step " + step, scenario);
        compare(
                tape,
                play.tape().count(),
                play.group(),
                spec.cluster().orElseThrow().group().protocol());
    }

    @SuppressWarnings("unchecked") // Both run the same protocol.
    private static <S, M extends Message> void compare(
            Tape tape, int from, Group<S, M> group, ProtocolSpec<?, ?, ?> protocol) {
        States<S, M> states = new States<>(tape, ((ProtocolSpec<S, M, ?>) protocol).create());
        assertSame(tape, from, group, states);
        for (int step = from; step < tape.count(); step++) {
            repeat(tape, step, group);
        }
        assertSame(tape, tape.count(), group, states);
        assertThat(group.violations()).isEmpty();
    }

    private static <S, M extends Message> void assertSame(
            Tape tape, int position, Group<S, M> group, States<S, M> states) {
        for (int node = 1; node <= tape.nodes(); node++) {
            assertThat(String.valueOf(group.node(node).state().orElse(null)))
                    .as("n" + node + " at " + position)
                    .isEqualTo(String.valueOf(states.at(node, position)));
        }
    }

    private static <M extends Message> void repeat(Tape tape, int step, Group<?, M> group) {
        int node = tape.node(step);
        switch (tape.kind(step)) {
            case START -> group.start(node);
            case CRASH -> group.crash(node);
            case DURABLE -> {
                for (long write = durableBefore(tape, step);
                        write < ((Number) tape.content(step)).longValue();
                        write++) {
                    group.sync(node);
                }
            }
            case INPUT -> {
                switch ((Input<?>) tape.content(step)) {
                    case Input.Receive<?> receive -> group.deliver(place(group.messages(), node, receive));
                    case Input.Request<?> request -> group.request(node, request.request());
                    case Input.Timeout<?> timeout -> group.timeout(node, timeout.timer());
                    default -> {
                        // Follows by itself.
                    }
                }
            }
            default -> throw new AssertionError("a play cannot do " + tape.kind(step));
        }
    }

    /** The number of durable records, which a crash may have reduced. */
    private static long durableBefore(Tape tape, int step) {
        for (int before = step - 1; before >= 0; before--) {
            if (tape.node(before) == tape.node(step)) {
                if (tape.kind(before) == Tape.Kind.DURABLE) {
                    return ((Number) tape.content(before)).longValue();
                } else if (tape.content(before) instanceof Start start) {
                    return start.journal().size();
                }
            }
        }
        return 0;
    }

    private static int place(List<? extends Envelope<?>> messages, int node, Input.Receive<?> receive) {
        return IntStream.range(0, messages.size())
                .filter(each -> messages.get(each).to().number() == node
                        && messages.get(each).from().equals(receive.from())
                        && messages.get(each).message().equals(receive.message()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("not under way: " + receive));
    }

    @Test
    void theTapeGoesOn() {
        OwnPlay play = open("--trial 1 --step 300", SCENARIO);
        assertThat(play.tape().count()).isEqualTo(300);
        assertThat(play.remarks()).singleElement().asString().startsWith("the clients of the trial are gone");
        long time = play.tape().time(299);
        play.perform("crash n1");
        assertThat(play.tape().time(300)).isEqualTo(time + 1_000_000);
        String script = play.script();
        List<String> tape = TapeLines.of(play.tape());
        play.perform("write n2 k0=a");
        play.undo();
        assertThat(TapeLines.of(play.tape())).isEqualTo(tape);
        assertThat(play.script()).isEqualTo(script).isEqualTo("""
                $ open crash.yaml --trial 1 --step 300
                $ crash n1
                """);
        assertThat(play.forkAt(120)).isEqualTo(120);
        assertThat(play.script()).isEqualTo("$ open crash.yaml --trial 1 --step 120\n");
    }

    @Test
    void aPausedNodeGoesOn() {
        Tape tape = new Tape(3);
        TrialRun run = Trials.of(spec(SCENARIO), TrialSeeds.of(7, 1), null, tape);
        while (run.now() < 1_600_000_000) {
            run.step();
        }
        OwnPlay play = open("--step " + tape.count(), SCENARIO);
        assertThat(play.remarks()).contains("n3 was paused, and goes on");
        assertThat(play.tape().kind(tape.count())).isEqualTo(Tape.Kind.RESUME);
    }

    @Test
    void keysAndValuesAreWrittenAndRead() {
        OwnPlay play =
                open("--step 3", SCENARIO.replace("  disk: { sync: 2ms }\n", "").replace("raft", "multi-paxos"));
        play.perform("next-timer");
        play.perform("deliver");
        int leader = play.group().leader().orElseThrow();
        play.perform("write n" + leader + " k0=a");
        assertThat(play.perform("deliver")).anyMatch(line -> line.matches("  n. answers write .*: done"));
        play.perform("read n" + leader + " k0");
        assertThat(play.perform("deliver")).anyMatch(line -> line.matches("  n. answers read .*: a"));
        assertThatThrownBy(() -> play.perform("write n1 a")).hasMessageContaining("such as k0=a");
        assertThatThrownBy(() -> play.perform("read n1")).hasMessageContaining("such as read n1 k0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--step 999999 | --step must be at most",
                "--step -1 | --step must be a whole number, not '-1'",
                "--stop 3 | open has no option '--stop'; did you mean '--step'?",
                "--trial | --trial must have a value",
                "--trial 0 | --variant and --trial must be at least 1",
                "--variant 2 | --variant must be at most 1, not 2",
                "--set \"nodes.group.count=4 | a double quote has no end"
            })
    void wrongMomentsAreRefused(String options, String message) {
        assertThatThrownBy(() -> open(options, SCENARIO))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void settingsReplaceValuesOfTheScenario() {
        OwnPlay play = open("--seed 8 --set \"nodes.group.count=5\" --step 10", SCENARIO);
        assertThat(play.group().size()).isEqualTo(5);
        assertThat(play.script()).isEqualTo("$ open crash.yaml --seed 8 --set \"nodes.group.count=5\" --step 10\n");
    }

    @Test
    void aMomentKeepsTheQuotesOfItsSettings() {
        TrialMoment moment = new TrialMoment("my runs/x.yaml", List.of("scenario=\"a  b\"", "about=\"\""), 1, 2, 7, 3);

        assertThat(TrialMoment.of(moment.toString())).isEqualTo(moment);
    }
}
