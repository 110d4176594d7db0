package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.ScriptCommand;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StoriesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    @Test
    void thePageAboutStoriesIsTrue() throws IOException {
        String page = Files.readString(Path.of("../..", "docs", "stories.md"));
        int begin = page.indexOf("```\n") + 4;
        String story = page.substring(begin, page.indexOf("```", begin));
        OwnPlay play = OwnPlay.open(PROTOCOLS, story);
        play.perform("timeout n2 election");
        play.perform("deliver");
        assertThat(play.attempt().orElseThrow().isReached()).isTrue();
        for (ScriptCommand command : OwnPlay.commands()) {
            if (!command.name().equals("undo")) {
                assertThat(page).contains("| `" + command.usage() + "` |");
            }
        }
    }
}
