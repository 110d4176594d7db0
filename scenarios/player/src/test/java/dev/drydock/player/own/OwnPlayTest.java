package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.raft.RaftState;
import dev.drydock.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnPlayTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String THREE = "$ protocol raft\n$ group 3 preVote=false\n$ start\n";

    private final OwnPlay play = OwnPlay.open(PROTOCOLS, THREE);

    private List<String> commands() {
        return play.choices().stream().map(Choice::command).toList();
    }

    @Test
    void everyChoiceCanBeMade() {
        play.perform("timeout n1 election");
        play.perform("write n2 a");
        play.perform("slow-disks");
        play.perform("deliver-one n1 n2");
        play.perform("isolate n3");
        play.perform("crash n3");
        assertThat(commands()).contains("deliver-one n1 n3", "sync n2", "start n3", "heal", "read n1", "write n1 b");
        assertThat(play.choices())
                .filteredOn(
                        choice -> choice.node().equals("n3") && choice.command().startsWith("deliver"))
                .singleElement()
                .satisfies(choice -> {
                    assertThat(choice.text()).endsWith("to n3 is lost, because the link is cut");
                    assertThat(choice.others()).containsExactly("lose-one n1 n3", "duplicate-one n1 n3");
                });
        String before = play.script();
        for (Choice choice : play.choices()) {
            for (String command : choice.others()) {
                play.perform(command);
                play.undo();
            }
            play.perform(choice.command());
            play.undo();
        }
        assertThat(play.script()).isEqualTo(before);
    }

    @Test
    void timersAreListedInTheOrderInWhichTheyAreDue() {
        List<String> timers = commands().subList(0, 3);
        assertThat(timers).allMatch(command -> command.matches("timeout n[123] election"));
        play.perform("next-timer");
        assertThat(play.tape().node(3)).isEqualTo(timers.getFirst().charAt("timeout n".length()) - '0');
    }

    @Test
    void aPositionWithinDeliverBecomesSingleDeliveries() {
        play.perform("timeout n1 election");
        int position = play.tape().count() + 2;
        play.perform("deliver");
        int all = play.tape().count();
        List<Choice> there = play.choices(position);
        assertThat(play.tape().count()).isEqualTo(all);
        assertThat(play.forkAt(position)).isEqualTo(position);
        assertThat(play.choices()).isEqualTo(there);
        assertThat(play.script())
                .isEqualTo(THREE + "$ timeout n1 election\n$ deliver-one n1 n2\n$ deliver-one n1 n3\n");
        play.perform("deliver");
        assertThat(play.tape().count()).isEqualTo(all);
    }

    @Test
    void whatFollowsAtOnceStaysWithItsStep() {
        play.perform("timeout n1 election");
        play.perform("deliver");
        int before = play.tape().count();
        play.perform("write n1 x");
        assertThat(play.tape().count()).isEqualTo(before + 2);
        assertThat(play.forkAt(before + 1)).isEqualTo(before + 2);
        assertThat(play.forkAt(before)).isEqualTo(before);
        assertThat(play.script()).doesNotContain("write");
    }

    @Test
    void whatPeopleDoToAMessageShowsAtOnce() {
        play.perform("timeout n1 election");
        int now = play.tape().count();
        assertThat(play.tape().messages().underWay(now)).hasSize(2);
        play.perform("lose-one n1 n2");
        assertThat(play.tape().messages().underWay(now)).hasSize(1);
        play.perform("duplicate-one n1 n3");
        assertThat(play.tape().messages().underWay(now)).hasSize(2);
        play.perform("crash n3");
        play.perform("deliver");
        assertThat(play.tape().messages().underWay(now + 1)).isEmpty();
    }

    @Test
    void commandsAreCompletedWordByWord() {
        Completion completion = new Completion(OwnPlay.commands(), part -> switch (part) {
            case "NODE" -> List.of("n1", "n2", "n3");
            case "TIMER" -> play.timers();
            default -> List.of();
        });

        assertThat(completion.of("cr")).containsExactly("crash");
        assertThat(completion.of("deliver")).containsExactly("deliver", "deliver-one");
        assertThat(completion.of("crash ")).containsExactly("n1", "n2", "n3");
        assertThat(completion.of("timeout n1 e")).containsExactly("election");
        assertThat(completion.of("administer n1 ")).containsExactly("add", "members", "remove", "transfer");
        assertThat(completion.of("administer n1 members n1 n2 ")).containsExactly("n1", "n2", "n3");
        assertThat(completion.of("mend ")).isEmpty();
        assertThat(completion.of("write n1 ")).isEmpty();
        assertThat(completion.of("")).contains("crash", "undo", "show");
    }

    @Test
    void aReadSaysWhatItFound() {
        play.perform("timeout n1 election");
        play.perform("deliver");
        play.perform("write n1 k0=a");
        play.perform("deliver");
        play.perform("read n1 k0");
        assertThat(play.perform("deliver")).contains("  n1 answers read 2.1: k0=a");
        play.perform("read n1 k1");
        assertThat(play.perform("deliver")).contains("  n1 answers read 3.1: nothing");
    }

    @Test
    void aNodeCanJoinLater() {
        play.perform("timeout n1 election");
        play.perform("spare");
        play.perform("start n4");
        assertThat(play.tape().nodes()).isEqualTo(4);
        play.undo();
        play.undo();
        assertThat(play.tape().nodes()).isEqualTo(3);
        assertThat(play.script()).isEqualTo(THREE + "$ timeout n1 election\n");
    }

    @Test
    void aNodeCanBeginWithALog() {
        OwnPlay repair = OwnPlay.open(PROTOCOLS, "$ protocol raft\n$ group 3\n$ log n1 1 1 4\n$ start\n");
        assertThat(repair.group().node(1).journal()).isNotEmpty();
        assertThatThrownBy(() -> repair.perform("log n2 1"))
                .hasMessageStartingWith("what n2 has in its journal can only be set before its first start");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "log n1 5 | term n1 2 | terms must not decrease, but 2 follows 5",
                "term n1 2 | log n1 5 | terms must not decrease, but 2 follows 5",
                "term n1 7 | log n1 1 term 3 | terms must not decrease, but 3 follows 7",
                "log n1 3 | log n1 2 | a node's log must be given once"
            })
    void commandsThatContradictEachOtherAreRefused(String first, String second, String message) {
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, "$ group 3\n$ " + first + "\n$ " + second + "\n$ start\n"))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("line 3: $ " + second + ": " + message);
    }

    @ParameterizedTest
    @CsvSource({"log n1 1 4, term n1 7", "term n1 7, log n1 1 4"})
    void aLogAndATermCanBeGivenInAnyOrder(String first, String second) {
        OwnPlay given = OwnPlay.open(PROTOCOLS, "$ group 3\n$ " + first + "\n$ " + second + "\n$ start\n");
        RaftState state = (RaftState) given.group().state(1);
        assertThat(state.currentTerm()).isEqualTo(7);
        assertThat(state.log().lastIndex()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "repair | there is no command 'repair'; did you mean 'heal'?",
                "crsh n1 | there is no command 'crsh'; did you mean 'crash'?",
                "crash n7 | there is no n7; the nodes are n1 to n3",
                "crash | 'crash' has too few words; the form is crash NODE",
                "crash n1 n2 | 'crash n1 n2' has too many words; the form is crash NODE",
                "start n1 | n1 is up already",
                "start | all nodes are up already",
                "deliver | no message is in flight; fire a timer with 'next-timer'",
                "sync n1 | n1 has no unfinished write",
                "timeout n1 elction | there is no timer 'elction'; did you mean 'election'?",
                "deliver-one n1 n2 | there is no such message in flight",
                "group 3 | a script opens one group only",
                "protocol raft | a script has one protocol, or one trial, which its first command names",
                "undo undo | 'undo undo' has too many words; the form is undo"
            })
    void wrongCommandsChangeNothing(String command, String message) {
        String before = play.script();
        assertThatThrownBy(() -> play.perform(command))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith(message);
        assertThat(play.script()).isEqualTo(before);
        assertThat(play.tape().count()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "$ protocol rift | line 1: $ protocol rift: there is no protocol 'rift'; did you mean 'raft'?",
                "$ protocol paxos | line 1: $ protocol paxos: there is no protocol 'paxos'; did you mean 'synod' (basic"
                        + " Paxos), 'multi-paxos', 'fast-paxos' or 'epaxos'?",
                "$ protocol raft | a script must open a group: $ protocol raft, then $ group 3",
                "$ group 0 | line 1: $ group 0: a group must have 1 to 101 nodes, not 0",
                "$ group 3 preVotes=false | line 1: $ group 3 preVotes=false: preVotes: unknown key; did you mean"
                        + " 'preVote'?",
                "$ group 3 preVote=maybe | line 1: $ group 3 preVote=maybe: preVote: expected true or false, found"
                        + " 'maybe'",
                "$ group 3 heartbeat | line 1: $ group 3 heartbeat: heartbeat: expected a duration",
                "$ start | line 1: $ start: a script must begin with $ group"
            })
    void aWrongScriptIsRefusedWithItsLine(String script, String message) {
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, script))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void optionsAreThoseOfScenarioFiles() {
        assertThat(play.protocol().options()).asString().contains("preVote=false");
        assertThat(play.protocol().provider().name()).isEqualTo("raft");
    }

    @Test
    void optionsCanBeWrittenAsInScriptsOfTests() {
        OwnPlay other = OwnPlay.open(PROTOCOLS, "$ group 3 pre-vote snapshot-every=7 checkQuorum=false");
        assertThat(other.protocol().options())
                .asString()
                .contains("preVote=true", "snapshotEvery=7", "checkQuorum=false");
    }

    @Test
    void undoEndsWhereTheGroupWasOpened() {
        play.undo();
        assertThatThrownBy(play::undo).hasMessage("there is no command to take back");
        assertThat(commands()).startsWith("start", "start n1");
    }
}
