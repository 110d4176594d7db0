package dev.drydock.cli.explore;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options for channels and reductions. */
class StatedModelTest {
    @TempDir
    private Path folder;

    private static Done explore(String words, Object... more) {
        return drydock(Stream.concat(Stream.of(("explore " + words + " --jobs 1").split(" ")), Stream.of(more))
                .toArray());
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"--writes 0 --timeouts 2", "--random"})
    void aScriptBeginsWithTheChannelsOfItsSearch(String how) throws IOException {
        Path saved = folder.resolve("saved.txt");
        Done done = explore("raft preVote=false mistake=votes-twice --ordered --lossless " + how, "--save", saved);
        assertThat(done.status()).isEqualTo(Exit.FAILED);
        assertThat(Files.readString(saved)).containsSubsequence("$ group ", "$ channels ordered lossless\n", "$ start");
        Done played = drydock("play", saved, "--check");
        assertThat(played.status()).isEqualTo(Exit.FAILED);
        assertThat(played.out()).doesNotContain("skipped");
    }

    @Test
    void withoutPruningMessagesThatChangeNothingArrive() {
        String world = "raft preVote=false --members 2 --writes 0 --timeouts 2 --json --no-prune";
        assertThat(states(world)).isGreaterThan(states(world + " --skip-idle-deliveries"));
        assertThat(states(world + " --no-reductions")).isGreaterThan(states(world));
        assertThat(explore(world + " --no-reductions").out())
                .contains("skip-idle-deliveries")
                .doesNotContainPattern("\"used\" ?: true");
    }

    private static int states(String words) {
        return Integer.parseInt(explore(words).out().replaceFirst("(?s).*\"distinctStates\" ?: (\\d+).*", "$1"));
    }
}
