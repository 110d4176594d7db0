package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Dice;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.StateView;
import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FramesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String ASKING = "$ group 3 preVote=false\n$ start\n$ timeout n1 election\n";

    private static List<Outlook> frames(OwnPlay play) {
        return IntStream.rangeClosed(0, play.lastFrame()).mapToObj(play::frame).toList();
    }

    @Test
    void commandsWithoutAStepHaveFramesOfTheirOwn() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, ASKING + """
                $ disconnect n1 n2
                $ duplicate-one n1 n3
                $ deliver n1 n2
                $ partition n2 n3
                $ connect n1 n3
                $ pass 150ms
                $ drop
                """);
        assertThat(frames(play).subList(5, 12))
                .extracting(Outlook::event)
                .containsExactly(
                        "The link between n1 and n2 is cut",
                        "The network duplicates the message from n1 to n3",
                        "The message from n1 to n2 is lost, because the link is cut",
                        "n2 and n3 are cut off from all others",
                        "The link between n1 and n3 works again",
                        "Time passes",
                        "2 messages are lost");
        assertThat(play.frame(11).cuts()).containsExactly(new Outlook.Cut(1, 2), new Outlook.Cut(2, 1));
        assertThat(play.group().nowNanos()).isEqualTo(150_000_000);
    }

    @Test
    void takingOverKeepsTheMessagesAsTheyWereAfterTheStep() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, ASKING + "# They get lost.\n$ drop\n$ crash n1\n");
        play.forkAt(5);
        assertThat(play.group().waiting()).isEqualTo(2);
    }

    @Test
    void aNodeThatIsDownShowsOnlyWhatIsDurable() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, ASKING + "$ deliver\n$ slow-disks\n$ write n1 x=1\n$ crash n1\n");
        StateView disk = play.frame(play.lastFrame()).nodes().getFirst().disk().orElseThrow();
        assertThat(disk.entries()).extracting(StateView.Entry::text).containsExactly("-");
        assertThat(disk.fact("voted for")).isEqualTo("n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void timeRunsAlikeInPiecesAndAtOnce(String protocol) {
        OwnPlay play = OwnPlay.open(PROTOCOLS, "$ protocol " + protocol + "\n$ group 3\n$ start\n");
        Dice dice = new Dice(1);
        for (String command : List.of(
                "write n1 x=1", "write n2 x=2", "write n3 x=3", "loss 30%", "isolate n1", "crash n2", "start n2")) {
            for (int i = 0; i < 30; i++) {
                play.perform("run " + (1 + dice.below(40_000)) + "us");
            }
            play.perform(command);
        }
        assertThat(play.script().lines().filter(line -> line.startsWith("$ run")))
                .hasSize(7);
        assertThat(play.calls().all()).anyMatch(call -> call.result().isPresent());
        assertThat(play.group().violations()).isEmpty();
        List<Outlook> all = frames(play);
        assertThat(frames(OwnPlay.open(PROTOCOLS, play.script()))).isEqualTo(all);

        for (int frame = all.size() - 1; frame > 3; frame -= 1 + dice.below(all.size() / 5)) {
            play.forkAtFrame(frame);
            assertThat(play.frame(play.lastFrame()).position())
                    .isEqualTo(all.get(frame).position());
            assertThat(play.frame(play.lastFrame()).nodes())
                    .isEqualTo(all.get(frame).nodes());
        }
    }

    @Test
    void lossTakesItsShareOfTheMessagesUntilItIsEnded() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, "$ group 3\n$ start\n$ loss 100%\n$ run 2s\n");
        assertThat(play.group().leader()).isEmpty();
        play.perform("expect progress");
        play.perform("loss 0%");
        assertThat(List.of(play.lossAt(0), play.lossAt(play.lastFrame() - 1), play.lossAt(play.lastFrame())))
                .containsExactly("0%", "100%", "0%");
        play.perform("run 2s");
        assertThat(play.group().leader()).isPresent();

        Tape tape = OwnPlay.open(PROTOCOLS, "$ group 3\n$ start\n$ loss 20%\n$ run 20s\n")
                .tape();
        double received = (double) IntStream.range(0, tape.count())
                .filter(step -> tape.content(step) instanceof Input.Receive<?>)
                .count();
        assertThat(received / tape.messages().count()).isBetween(0.76, 0.84);

        for (String wrong : List.of("101%", "-1%", "10", "%")) {
            assertThatThrownBy(() -> play.perform("loss " + wrong)).hasMessageEndingWith("to 100%, not " + wrong);
        }
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, "$ loss 1%\n")).hasMessageContaining("must follow");
        play.perform("channels lossless");
        assertThatThrownBy(() -> play.perform("loss 1%")).hasMessageContaining("lose nothing");
    }

    @Test
    @Tag("simulation")
    void aRunThatIsTooLongChangesNothing() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, "$ group 3\n$ start\n$ run 1s\n");
        List<Outlook> before = frames(play);
        assertThatThrownBy(() -> play.perform("run 20h")).hasMessageContaining("at most 100,000 steps");
        assertThatThrownBy(() -> play.perform("run 0s")).hasMessageContaining("more than 0");
        assertThatThrownBy(() -> play.perform("run 5")).hasMessageContaining("needs a unit");
        assertThat(frames(play)).isEqualTo(before);
    }
}
