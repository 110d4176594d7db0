package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What the story about Paxos tells is what happens, also when readers try what it proposes. */
class PaxosStoriesTest {

    @Test
    void bothColoursAreDecidedInOneOrderAfterTheDuel() throws IOException {
        OwnPlay play = duel();

        for (int node = 1; node <= 3; node++) {
            assertThat(node(play, node)).contains("decided up to 2").endsWith("log [blue red]");
        }
    }

    @Test
    void redIsChosenIfItsProposerFinishesBeforeTheOtherAsks() throws IOException {
        OwnPlay play = duel();
        while (!node(play, 2).endsWith("requests waiting 0")) {
            play.undo();
        }
        play.perform("deliver n1 n3");
        play.perform("deliver n3 n1");
        play.perform("deliver n1 n3");
        play.perform("deliver n3 n1");

        assertThat(node(play, 1)).contains("decided up to 1").endsWith("log [red]");
    }

    private static OwnPlay duel() throws IOException {
        return OwnPlay.open(
                Protocols.builtIn(), Files.readString(Path.of("../library", "stories", "duelling-proposers.txt")));
    }

    private static String node(OwnPlay play, int number) {
        return play.perform("show").get(number - 1);
    }
}
