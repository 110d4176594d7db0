package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.player.story.Attempt;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoalTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** Nine lines, after which n1 leads, and n3 is down without x=1. */
    private static final String WRITTEN = """
            $ group 3 preVote=false checkQuorum=false
            $ start
            $ timeout n1 election
            $ deliver
            $ crash n3
            $ write n1 x=1
            $ deliver
            $ read n1 x
            $ deliver n1 n2
            """;

    private static OwnPlay open(String more) {
        return OwnPlay.open(PROTOCOLS, WRITTEN + more);
    }

    private static Attempt attempt(OwnPlay play) {
        return play.attempt().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            n1 leader                         | n2 leader                  | n2 is a follower
            n3 down                           | n3 follower                | n3 is down
            n3 term 1                         | n3 term > 1                | n3's term is 1
            n2 voted for n1                   | n2 voted for none          | n2's 'voted for' is n1
            n1 commit index >= 2              | n1 commit index < 2        | n1's commit index is 2
            n2 log 1 1:x=1                    | n3 log 1 1                 | n3's log is 1
            any has x=1                       | all has x=1                | n3's log is 1
            n1 has x=1                        | not n1 committed x=1       | 1 1:x=1, with x=1 marked as committed
            n1 committed x=1                  | n3 committed x=1           | n3's log is 1
            n1 applied x=1 1                  | n1 applied x=1 2           | n1 has applied x=1 once
            leaders 1                         | leaders 0                  | 1 node acts as leader
            message n2 n1 AppendEntriesReply  | message n2 n1 Append       | ' is in flight from n2 to n1
            not message n3 n1                 | message n3 n1              | nothing is in flight from n3 to n1
            n1 committed x=1 in slot 2        | n1 committed x=1 in slot 1 | committed in slot 1, but n1's log is 1 1:x=1
            n2 has x=1 in slot 2              | n2 has x=1 in slot 3       | n2's log is 1 1:x=1
            n2 log 1 x=1                      | n2 log x=1 1               | n2's log is 1 1:x=1
            acknowledged x=1                  | not acknowledged x=1       | the write of x=1 was done
            not read x=1                      | read x=1                   | no answer to a read
            client 1 answered                 | client 2 answered          | no answer to client 2
            not broken                        | broken Election Safety     | no invariant is broken
            n1 up and n2 up                   | n1 up and n3 up            | but n3 is down
            """)
    void aConditionThatFailsSaysHowThingsAre(String holds, String fails, String actual) {
        open("$ expect " + holds);
        assertThatThrownBy(() -> open("$ expect " + fails))
                .hasMessageStartingWith("line 10: $ expect " + fails + ": the story expects that ")
                .hasMessageContaining(actual);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            not n1 leder             | did you mean 'leader'
            not n4 leader            | there is no n4
            not n1 term >= x         | whole number
            not n1 term >=2          | with a space after it
            not n1 term              | a value must follow
            not broken Log Maching   | did you mean 'Log Matching'
            not leader               | must begin with a node
            not                      | must begin with a node
            not n1                   | a condition must follow
            not n2 has x=1 # never   | no comment
            not n2 has x=1.          | without spaces or punctuation
            not n2 has x = 1         | without spaces or punctuation
            not n2 has x=2           | no command of this chapter writes 'x=2'
            not n2 has x=1 or n2 up  | only 'not' and 'and'
            not n3 up AND n2 leader  | only 'not' and 'and'
            not n2 voted for N1      | there is no node 'N1'
            not n1 term one          | whole number
            not n1 log one           | a log must be
            not chosen x=1           | use 'any committed x=1'
            not committed x=1        | use 'any committed x=1'
            not n1 chosen x=1        | 'n1 committed x=1 in slot 2'
            not n1 has x=1 for slot 1 | in slot 2
            not n1 has x=1 in slot 0 | in slot 2
            not client 9 answered    | there is no client 9
            not message n2 n1 appendentriesreply | did you mean 'AppendEntriesReply'
            not message n2 n1 term 1 | did you mean 'term=1'
            not client x answered    | client NUMBER answered
            """)
    void aMisspeltConditionIsRefusedInsteadOfHolding(String condition, String problem) {
        assertThatThrownBy(() -> open("$ expect " + condition))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("line 10: ")
                .hasMessageContaining(problem);
    }

    @Test
    void aLogIsNotMistakenForCommitted() {
        String written = "$ write n1 x=2\n";
        assertThatThrownBy(() -> open(written + "$ expect n1 committed x=2"))
                .hasMessageEndingWith("n1's log is 1 1:x=1 1:x=2, with x=2 not marked as committed");
        assertThatThrownBy(() -> open(written + "$ expect not n1 has x=2"))
                .hasMessageEndingWith("n1's log is 1 1:x=1 1:x=2");
    }

    @Test
    void aValueThatPaxosChoosesLaterIsNotChosenForTheFirstSlot() {
        String both = "$ protocol synod\n$ group 3\n$ start\n$ write n1 red\n$ deliver\n$ write n2 blue\n$ deliver\n";
        OwnPlay.open(PROTOCOLS, both + "$ expect n2 committed blue in slot 2 and n2 log red blue");
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, both + "$ expect n2 committed blue in slot 1"))
                .hasMessageEndingWith("n2 knows that blue is committed in slot 1, but n2's log is red blue");
    }

    @Test
    void conditionsAreReachedOneAfterTheOther() {
        OwnPlay play = open("! Elect n2.\n! goal: n1 down\n! goal: n2 leader\n");
        assertThat(attempt(play).isReached()).isFalse();
        assertThat(attempt(play).missing()).isEqualTo("n1 is leader");

        play.perform("start n3");
        play.perform("timeout n2 election");
        play.perform("deliver");
        assertThat(play.group().leader()).contains(2);
        assertThat(attempt(play).reachedAt()).isEmpty();

        play.perform("crash n1");
        assertThat(attempt(play).isReached()).isTrue();
        assertThat(attempt(play).commands()).isEqualTo(4);
        assertThat(attempt(OwnPlay.open(PROTOCOLS, play.script()))).isEqualTo(attempt(play));

        play.undo();
        assertThat(attempt(play).isReached()).isFalse();
    }

    @Test
    void aGoalThatHoldsOnlyWithinACommandIsReached() {
        OwnPlay play = open("! Make n2 stand.\n! goal: n2 candidate\n$ start n3\n$ crash n1\n$ run 2s\n");
        assertThat(play.group().leader()).contains(2);
        assertThat(attempt(play).isReached()).isTrue();
    }

    @Test
    void aReadCountsOnlyAfterTheConditionBeforeAndForItsKey() {
        OwnPlay play = open("! Read after a restart.\n! goal: n3 up\n! goal: read x=1\n! goal: read y=nothing\n");
        List.of("start n3", "deliver").forEach(play::perform);
        assertThat(attempt(play).reachedAt()).hasSize(1);
        List.of("read n1 x", "deliver", "read n1 z", "deliver").forEach(play::perform);
        assertThat(attempt(play).missing()).isEqualTo("there is no answer to a read of y");
        List.of("read n1 y", "deliver").forEach(play::perform);
        assertThat(attempt(play).isReached()).isTrue();
    }

    @Test
    void linesThatWouldBeLostAreReadOrRefused() {
        assertThatThrownBy(() -> open("  $ expect n2 leader")).hasMessageContaining("but n2 is a follower");
        for (String line : List.of("! forbid crash", "! Forbid: crash", "! goal n3 leader")) {
            assertThatThrownBy(() -> open("! Elect n2.\n! goal: n2 leader\n! hint: Wait.\n" + line))
                    .hasMessageStartingWith("line 13: write '");
        }
    }

    @Test
    void theWriteThatAGoalAsksForIsOffered() {
        assertThat(open("").choices()).extracting(Choice::command).contains("write n1 x=2", "read n1 x");
        assertThat(open("! Write it.\n! goal: acknowledged y=7\n").choices())
                .extracting(Choice::command)
                .contains("write n1 y=7", "read n1 y");
    }

    @Test
    void aGoalNeedsTheStudent() {
        assertThatThrownBy(() -> open("! Do nothing.\n! goal: not broken\n"))
                .hasMessage(
                        "line 11: a goal must not hold before the student does anything, but no invariant is broken");
        assertThatThrownBy(() -> open("! Do something.\n")).hasMessageContaining("line 10: a goal needs a task");
        assertThatThrownBy(open("! Elect n2.\n! goal: n2 leader\n")::undo).hasMessageContaining("no command");
    }

    @Test
    void studentsCannotCheat() {
        String goal = "! Elect n2.\n! goal: n2 leader\n! forbid: cut\n";
        assertThatThrownBy(() -> open(goal + "$ corrupt n3 0"))
                .hasMessageContaining("without 'corrupt', which goals forbid by default");
        assertThatThrownBy(() -> open(goal + "$ partition n1"))
                .hasMessageContaining("without 'partition', which counts as 'cut'");
        assertThatThrownBy(() -> open(goal + "$ timeout n2 heartbeat")).hasMessageContaining("timers that are set");
        assertThat(open(goal).choices())
                .extracting(Choice::command)
                .contains("crash n1")
                .doesNotContain("isolate n1");
        assertThat(attempt(open(goal + "! allow: corrupt\n$ corrupt n3 0")).commands())
                .isEqualTo(1);
    }

    @Test
    void takingOverBeforeAGoalLeavesIt() {
        OwnPlay play = open("! Elect n2.\n! goal: n2 leader\n");
        play.performAtFrame(3, "timeout n2 election");
        play.perform("deliver");
        assertThat(play.group().leader()).contains(2);
        assertThat(play.attempt()).isEmpty();
    }

    @Test
    void aCommandThatDoesNothingIsAnErrorBesideAnExpectationAndOtherwiseAWarning() {
        String problem = "line 10: $ deliver n1 n2: no message is in flight from n1 to n2";
        assertThatThrownBy(() -> open("$ deliver n1 n2\n$ expect n1 up")).hasMessage(problem);
        assertThat(open("$ deliver n1 n2").warnings())
                .extracting(Throwable::getMessage)
                .containsExactly(problem);
        assertThatThrownBy(() -> open("$ timeout n2 elction")).hasMessageContaining("did you mean 'election'");
    }
}
