package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.player.story.Story;
import dev.drydock.player.story.Story.Answer;
import dev.drydock.player.story.Story.Part;
import dev.drydock.player.story.Story.Question;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoryTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String STORY = """
            # title: Who becomes leader?
            # about: Three nodes, and nobody leads.
            # One of them will.
            $ protocol raft
            $ group 3 preVote=false
            # All nodes begin
            # as followers.
            #
            # Each waits for a leader.
            $ start

            ? What happens when n1's election timeout
            ? passes first?
            - It becomes leader at once.
            + It asks the others for their votes.
            = A leader needs a majority.
            $ timeout n1 election
              n1 is candidate in term 1
            # The messages are under way.
            $ isolate n3
            # n3 hears nothing.
            $ deliver
            > n1 -> n2 RequestVote
            x n1 -> n3 RequestVote
            # The end.
            """;

    @Test
    void partsReferToThePositionsOfTheirSteps() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, STORY);
        Question question = new Question(
                "What happens when n1's election timeout passes first?",
                List.of(
                        new Answer("It becomes leader at once.", false, ""),
                        new Answer("It asks the others for their votes.", true, "")),
                "A leader needs a majority.");
        assertThat(play.story())
                .isEqualTo(new Story(
                        "Who becomes leader?",
                        "Three nodes, and nobody leads. One of them will.",
                        List.of(
                                part(0, 0, "All nodes begin as followers.", "Each waits for a leader."),
                                new Part(3, 3, List.of(), Optional.of(question), ""),
                                part(5, 4, "The messages are under way."),
                                part(5, 5, "n3 hears nothing."),
                                part(play.tape().count(), play.lastFrame(), "The end."))));
    }

    private static Part part(int position, int frame, String... say) {
        return new Part(position, frame, List.of(say), Optional.empty(), "");
    }

    @Test
    void aSavedStoryOpensAgain() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, STORY);
        String saved = play.script();
        assertThat(saved).doesNotContain("> n1");
        OwnPlay again = OwnPlay.open(PROTOCOLS, saved.replace("\n", "\r\n"));
        assertThat(again.story()).isEqualTo(play.story());
        assertThat(again.script()).isEqualTo(saved);
    }

    private static void assertRefuses(String message, String... lines) {
        String script = "$ group 3\n$ start\n" + String.join("\n", lines);
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, script))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void mistakesAreFoundWithTheirLine() {
        assertRefuses("line 3: an answer (+ or -) must follow a question (?)", "+ yes");
        assertRefuses("line 3: a question needs at least two answers, one of them right", "? Why?", "- no", "- never");
        assertRefuses("line 3: a question needs at least two answers", "? Why?", "$ crash n1");
        assertRefuses("line 4: a line with = must follow an answer", "? Why?", "= So.");
        assertRefuses("line 3: a line must begin with $ (a command)", "crash n1");
        assertRefuses("line 3: a command must follow $", "$");
        assertRefuses("line 4: a line must begin with $ (a command)", "# Look at", "x and y.");
        assertRefuses("line 4: a line must not begin with a space", "# Look at", "  x and y.");
    }

    @Test
    void aCommandWithoutTheSpaceIsOneToo() {
        assertThat(OwnPlay.open(PROTOCOLS, "$group 3\n$start").tape().count()).isEqualTo(3);
    }

    @Test
    void violatedLawsAtTheEndOfATestScriptAreResults() {
        OwnPlay play = OwnPlay.open(PROTOCOLS, "$ group 3\n$ start\nElection Safety: n1 and n2 lead term 1\n");
        assertThat(play.story().parts()).isEmpty();
    }
}
