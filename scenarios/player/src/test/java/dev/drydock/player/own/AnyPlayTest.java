package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Dice;
import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Goal: whatever people choose can be taken back, saved, and continued from any position. Method: random choices. */
class AnyPlayTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final int CHOICES = 40;

    static Stream<String> protocols() {
        return PROTOCOLS.names().stream();
    }

    private record Moment(String script, List<String> tape, List<Choice> choices) {
        static Moment of(OwnPlay play) {
            return new Moment(play.script(), TapeLines.of(play.tape()), play.choices());
        }
    }

    private static String any(OwnPlay play, Dice dice) {
        if (dice.below(6) == 0 && play.group().waiting() > 0) {
            return "deliver";
        }
        List<Choice> choices = play.choices();
        assertThat(choices).allMatch(each -> each.lost() == each.text().contains(" is lost, because "));
        // Messages and timers come first, and keep the play going.
        int most = dice.below(3) == 0 ? choices.size() : Math.min(choices.size(), 4);
        Choice choice = choices.get(dice.below(most));
        return dice.below(5) == 0 && !choice.others().isEmpty()
                ? choice.others().get(dice.below(choice.others().size()))
                : choice.command();
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("protocols")
    void canBeTakenBackSavedAndContinued(String protocol) {
        for (int seed = 1; seed <= 4; seed++) {
            Dice dice = new Dice(seed);
            String slow = seed % 2 == 0 ? "$ slow-disks\n" : "";
            OwnPlay play = OwnPlay.open(PROTOCOLS, "$ protocol " + protocol + "\n$ group 3\n" + slow + "$ start\n");
            List<Moment> moments = new ArrayList<>();
            for (int i = 0; i < CHOICES; i++) {
                moments.add(Moment.of(play));
                play.perform(any(play, dice));
            }
            assertThat(Moment.of(OwnPlay.open(PROTOCOLS, play.script()))).isEqualTo(Moment.of(play));
            continuesFromAnyPosition(play, dice);
            for (int i = CHOICES - 1; i >= CHOICES - 5; i--) {
                play.undo();
                assertThat(Moment.of(play)).isEqualTo(moments.get(i));
            }
        }
    }

    private static void continuesFromAnyPosition(OwnPlay play, Dice dice) {
        List<String> all = TapeLines.steps(play.tape(), play.tape().count());
        for (int i = 0; i < 5; i++) {
            OwnPlay other = OwnPlay.open(PROTOCOLS, play.script());
            int wanted = dice.below(all.size() + 1);
            int position = other.forkAt(wanted);
            assertThat(position)
                    .isGreaterThanOrEqualTo(wanted)
                    .isEqualTo(other.tape().count());
            assertThat(TapeLines.steps(other.tape(), position)).isEqualTo(all.subList(0, position));
            assertThat(Moment.of(OwnPlay.open(PROTOCOLS, other.script()))).isEqualTo(Moment.of(other));
        }
    }
}
