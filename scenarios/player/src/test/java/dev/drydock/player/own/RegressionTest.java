package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.RegressionJudge;
import dev.drydock.check.schedule.ScriptFile;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.lecture.LectureDesk;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Regression.Outcome;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Start;
import dev.drydock.raft.RaftMessage;
import dev.drydock.raft.RaftOptions;
import dev.drydock.raft.RaftProvider;
import dev.drydock.raft.RaftState;
import dev.drydock.scenario.Protocols;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegressionTest {
    private static final Protocols CORRECT = Protocols.builtIn();

    private static final String TWO_LEADERS = """
            # regression: Election Safety
            $ group 3 preVote=false checkQuorum=false mistake=forgets-vote
            $ start
            $ timeout n1 election
            $ deliver-one n1 n2
            $ deliver-one n2 n1
            $ crash n2
            $ start n2
            $ timeout n3 election
            $ deliver-one n3 n2
            $ deliver-one n2 n3
            $ expect not broken

            Save it, and play it.
            """;

    private static final String ELECTION = """
            $ group 3 preVote=false
            $ start
            $ timeout n1 election
            $ deliver-one n1 n2
            $ crash n2
            $ start n2
            """;

    private static Regression verdict(Protocols protocols, String script) {
        return OwnPlay.open(protocols, script).regression().orElseThrow();
    }

    private static Player player(Protocols protocols, String script) {
        Player player = new Player(protocols, name -> name);
        player.open(new Situation.OfScript("", script));
        return player;
    }

    private static Map<?, ?> brokenStep(Player player) {
        return (Map<?, ?>) player.scene(player.find("broken", 0, true), 0, 0).get("last");
    }

    @Test
    void failsWithTheLawAndTheLineWhileTheBugIsThere() {
        Regression verdict = verdict(CORRECT, TWO_LEADERS);
        assertThat(verdict.text()).startsWith("Failed. Line 11: the protocol breaks Election Safety: n3 was elected");
        assertThat(verdict.line()).isEqualTo(11);
        assertThat(brokenStep(player(CORRECT, TWO_LEADERS)).get("broken").toString())
                .startsWith("[Election Safety is broken: n3");
        assertThat(OwnPlay.open(CORRECT, TWO_LEADERS).story().parts().getLast().say())
                .containsExactly(verdict.text());
    }

    @Test
    void passesOnceTheBugIsGoneAndCountsWhatItSkips() {
        String mended = TWO_LEADERS.replace(" mistake=forgets-vote", "");
        assertThat(verdict(CORRECT, mended).text())
                .isEqualTo("Passed. No invariant is broken. 8 commands played, none skipped.");
        String impossible = "$ deliver-one n2 n3 2\n$ timeout n2 heartbeat\n$ sync n1\n$ expect";
        String counted = "commands were not possible and skipped: lines 12 to 14.";
        Regression early = verdict(CORRECT, mended.replace("$ expect", impossible.replace("$ e", "$ crash n1\n$ e")));
        assertThat(early.text()).isEqualTo("Passed. No invariant is broken. 3 of 12 " + counted);
        assertThat(early.skips())
                .extracting(RegressionJudge.Skip::text)
                .containsExactly(
                        "Line 12, deliver-one n2 n3 2: no message is in flight from n2 to n3.",
                        "Line 13, timeout n2 heartbeat: n2 has not set this timer.",
                        "Line 14, sync n1: n1 has no unfinished write.");
        assertThat(verdict(CORRECT, mended.replace("$ expect", impossible)).text())
                .startsWith(
                        "Passed. No invariant is broken. 3 of 11 " + counted + " The last command, which should have");
    }

    @Test
    void withoutEvidenceItIsNotChecked(@TempDir Path folder) {
        String begin = "# regression: Election Safety\n$ group 3\n$ start\n";
        String end = "$ expect not broken\n";
        assertThat(List.of(
                        begin + end,
                        begin + "$ deliver n1 n2\n$ heal\n" + end,
                        begin + "$ deliver-one n1 n2\n" + end,
                        begin + "$ crash n3\n" + "$ deliver-one n1 n2\n".repeat(3) + end,
                        "# regression: Election Safty\n" + ELECTION + end,
                        "# regression:Election Safety\n" + ELECTION + "$ timeout n3 electoin\n" + end,
                        "# regression: Progress\n" + ELECTION + end))
                .allSatisfy(script -> {
                    assertThat(verdict(CORRECT, script).outcome()).isEqualTo(Outcome.NOT_CHECKED);
                    Path file = Files.writeString(folder.resolve("script.txt"), script);
                    assertThatThrownBy(() -> ScriptFile.verify(new OwnWords<>(new RaftProvider(), 0), file))
                            .hasMessageContaining("was not checked");
                });
    }

    @Test
    void typingErrorsAreNotSkipped() {
        assertThatThrownBy(() -> verdict(CORRECT, TWO_LEADERS.replace("crash", "crsh")))
                .hasMessageContaining("line 7")
                .hasMessageContaining("did you mean 'crash'");
        assertThatThrownBy(() -> verdict(CORRECT, TWO_LEADERS.replace("n3 n2", "n4 n2")))
                .hasMessageContaining("there is no n4");
    }

    @Test
    void aRequestToANodeThatIsDownKeepsTheNumbersOfClients() {
        OwnPlay play = OwnPlay.open(
                CORRECT,
                "# regression: Exactly Once\n" + ELECTION + "$ crash n3\n$ write n3 a\n$ write n1 b\n$ again n2 2\n");
        assertThat(play.regression().orElseThrow().skipped()).isEqualTo(1);
        assertThat(play.calls().all().getLast().request().command()).hasToString("b");
    }

    @Test
    void theVerdictEndsWhenAPersonGoesOn() {
        OwnPlay play = OwnPlay.open(CORRECT, TWO_LEADERS);
        assertThatThrownBy(() -> play.perform("sync n1")).hasMessage("n1 has no unfinished write");
        play.perform("crash n1");
        assertThat(play.regression()).isEmpty();
        play.undo();
        assertThat(play.regression().orElseThrow().outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void anExceptionIsShownAtItsStep() {
        Protocols throwing = faulty(start -> false, input -> input instanceof Input.Receive<?>, true);
        String script = "# regression: IllegalStateException\n" + ELECTION + "$ expect not broken\n";
        assertThat(verdict(throwing, script).text())
                .startsWith("Failed. Line 5: IllegalStateException is thrown: oops.");
        Map<?, ?> step = brokenStep(player(throwing, script));
        assertThat((String) step.get("title")).startsWith("n2 receives RequestVote");
        assertThat(step.get("broken")).isEqualTo(List.of("IllegalStateException is thrown: oops"));
        assertThat(verdict(CORRECT, script).outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void soIsAnExceptionAtAStart() {
        Protocols throwing = faulty(start -> !start.journal().isEmpty(), input -> false, true);
        String script = "# regression: IllegalStateException\n" + ELECTION + "$ expect not broken\n";
        assertThat(verdict(throwing, script).line()).isEqualTo(7);
        Map<?, ?> step = brokenStep(player(throwing, script));
        assertThat(step.get("title")).isEqualTo("n2 halts: its protocol has thrown IllegalStateException at its start");
        LectureDesk desk = new LectureDesk(throwing, (name, text) -> null);
        desk.open(script, 1, "");
        assertThat(desk.picture(Integer.MAX_VALUE)).contains("IllegalStateException is thrown");
    }

    @Test
    void soIsAFailedAssertionAtAStart() {
        Protocols asserting = faulty(start -> assertFalse(!start.journal().isEmpty()), input -> false, true);
        String script = "# regression: AssertionError\n" + ELECTION + "$ expect not broken\n";
        assertThat(verdict(asserting, script).line()).isEqualTo(7);
        assertThat(brokenStep(player(asserting, script)).get("title"))
                .isEqualTo("n2 halts: its protocol has thrown AssertionError at its start");
        LectureDesk desk = new LectureDesk(asserting, (name, text) -> null);
        desk.open(script, 1, "");
        assertThat(desk.picture(Integer.MAX_VALUE)).contains("AssertionError is thrown");
    }

    @Test
    void soIsAFailedAssertionOfALaw() {
        Invariant<RaftState> law = new Invariant<>() {
            @Override
            public String name() {
                return "Stays Unchanged";
            }

            @Override
            public Optional<String> started(NodeId node, RaftState state) {
                return Optional.empty();
            }

            @Override
            public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
                throw new AssertionError("oops");
            }
        };
        Protocols asserting = only(new Faulty(new RaftProvider(), start -> false, input -> false, false, List.of(law)));
        String script = "# regression: AssertionError\n" + ELECTION + "$ expect not broken\n";
        assertThat(verdict(asserting, script).text()).startsWith("Failed. Line 4: AssertionError is thrown");
    }

    /** Fails as Java's {@code assert} does, and otherwise returns false. */
    private static boolean assertFalse(boolean condition) {
        if (condition) {
            throw new AssertionError("oops");
        }
        return false;
    }

    @Test
    void progressNeedsANewWriteThatIsAcknowledged() {
        String script = "# regression: Progress\n" + ELECTION + "$ isolate n1\n$ crash n3\n$ drop\n$ expect progress\n";
        Protocols deaf = faulty(start -> false, input -> input instanceof Input.Request<?>, false);
        assertThat(verdict(deaf, script).text())
                .startsWith("Failed. Line 11: the protocol breaks Progress: ")
                .contains("no new write is acknowledged");
        OwnPlay play = OwnPlay.open(CORRECT, script);
        assertThat(play.regression().orElseThrow().text()).startsWith("Passed. A new write is acknowledged");
        assertThat(play.group().isUp(3)).as("the condition changes nothing").isFalse();
        assertThatThrownBy(() -> OwnPlay.open(deaf, ELECTION + "$ expect progress"))
                .hasMessageContaining("expects that the group makes progress");
    }

    @Test
    void aBatchThatOutlastsManyHeartbeatsIsNoStall() {
        String script = """
                # regression: Progress
                $ group 3 batchDelay=30s heartbeat=1ms maxEntriesPerAppend=2
                $ start
                $ timeout n1 election
                $ deliver
                $ write n1 a
                $ expect progress
                """;
        assertThat(verdict(CORRECT, script).text()).startsWith("Passed.");
    }

    /** Returns a Raft that throws an exception at some starts, and at some inputs either throws one or does nothing. */
    private static Protocols faulty(Predicate<Start> starts, Predicate<Input<?>> inputs, boolean throwing) {
        return only(new Faulty(new RaftProvider(), starts, inputs, throwing, List.of()));
    }

    private static Protocols only(Faulty raft) {
        TreeMap<String, ProtocolProvider<?, ?, ?>> byName = new TreeMap<>();
        byName.put("raft", raft);
        return new Protocols(byName, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    private record Faulty(
            RaftProvider raft,
            Predicate<Start> starts,
            Predicate<Input<?>> inputs,
            boolean throwing,
            List<Invariant<RaftState>> moreLaws)
            implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {
        @Override
        public String name() {
            return raft.name();
        }

        @Override
        public String summary() {
            return raft.summary();
        }

        @Override
        public RaftOptions defaults() {
            return raft.defaults();
        }

        @Override
        public List<Invariant<RaftState>> invariants() {
            return Stream.concat(raft.invariants().stream(), moreLaws.stream()).toList();
        }

        @Override
        public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
            Protocol<RaftState, RaftMessage> correct = raft.create(options);
            return new Protocol<>() {
                @Override
                public RaftState start(Start start, Effects<RaftMessage> effects) {
                    if (starts.test(start)) {
                        throw new IllegalStateException("oops");
                    }
                    return correct.start(start, effects);
                }

                @Override
                public RaftState step(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
                    if (throwing && inputs.test(input)) {
                        throw new IllegalStateException("oops");
                    }
                    return inputs.test(input) ? state : correct.step(state, input, effects);
                }
            };
        }
    }
}
