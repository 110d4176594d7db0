package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.InputException;
import dev.drydock.raft.RaftProvider;
import dev.drydock.raft.RaftState;
import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateGoalTest {
    private static final String STARTED = "$ group 3 preVote=false\n$ start\n";
    private static final String WRITTEN =
            STARTED + "$ timeout n1 election\n$ deliver\n$ crash n3\n$ write n1 w1\n$ deliver\n";

    private static StateGoal<RaftState> read(String text) {
        return StateGoal.read(GroupOptions.read(new RaftProvider(), 3, List.of("preVote=false")), 3, text);
    }

    private static boolean holds(StateGoal<RaftState> goal, String script) {
        Group<?, ?> group = OwnPlay.open(Protocols.builtIn(), script).group();
        return goal.holds(
                Stream.of(1, 2, 3)
                        .map(node -> group.node(node).state().map(RaftState.class::cast))
                        .toList(),
                Stream.of(1, 2, 3).map(node -> group.node(node).role()).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "n1 leader",
        "any term >= 1",
        "n1 committed w1",
        "n2 has w1 and not all has w1",
        "leaders 1",
        "n3 down",
        "n2 voted for n1",
        "n2 log 1 1:w1"
    })
    void followsTheStatesThatItIsGiven(String text) {
        StateGoal<RaftState> goal = read(text);
        assertThat(List.of(holds(goal, STARTED), holds(goal, WRITTEN), holds(goal, STARTED)))
                .containsExactly(false, true, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            acknowledged w1      | 'acknowledged' needs more than their states
            not broken           | 'broken' needs more than their states
            any applied w1       | 'applied' needs more than their states
            any trem >= 2        | did you mean 'term'
            n4 leader            | there is no n4
            n1 leader or n2 down | only 'not' and 'and'
            """)
    void refusesWhatStatesCannotDecide(String text, String message) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(InputException.class).hasMessageContaining(message);
    }
}
