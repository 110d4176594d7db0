package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands never take shards for one group. */
class ShardCommandsTest {
    @TempDir
    private Path folder;

    private Path scenario(String shards) throws IOException {
        return Files.writeString(
                folder.resolve("store.yaml"),
                "scenario: a store\nduration: 1s\nnodes: { group: { protocol: raft" + shards + " } }\n");
    }

    private Done replay(Path file, int shard) {
        return drydock("replay", file, "--all", "--show-shard", shard, "--out", folder.resolve("out"));
    }

    @Test
    void replayTracesOneShardAndSaysWhich() throws IOException {
        Path file = scenario(", shards: 3");
        String first = replay(file, 1).out();
        String second = replay(file, 2).out();

        assertThat(second).startsWith("Shard 2 of 3: n1 on m2, n2 on m3, n3 on m1.");
        assertThat(second.lines().skip(2).toList())
                .isNotEqualTo(first.lines().skip(2).toList());
        assertThat(second).endsWith(first.substring(first.indexOf("trace hash")));
        assertThat(replay(file, 4).err()).contains("between 1 and 3, not 4");
        assertThat(drydock("replay", file, "--node", "m1", "--out", folder.resolve("out"))
                        .err())
                .contains("this trial has n1, n2, n3");
        assertThat(replay(scenario(""), 1).err()).contains("has no shards");
    }

    @Test
    void validateCountsThemAndPlaceRefusesThem() throws IOException {
        Path file = scenario(", shards: 3");

        assertThat(drydock("validate", file).out()).contains("3 shards of 3 replicas");
        assertThat(drydock("place", file).err()).contains("not shards");
    }
}
