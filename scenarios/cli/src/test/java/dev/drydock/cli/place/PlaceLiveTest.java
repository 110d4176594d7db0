package dev.drydock.cli.place;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaceLiveTest {
    private static void refuses(Object file, String option, String message) {
        Done done = Done.drydock("place", file, "--live", option);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err().replaceAll("\\s+", " ")).contains(message);
    }

    @Test
    void refusesWhatCannotRunLiveBeforeItStartsAnything(@TempDir Path folder) throws IOException {
        Path pod = Files.writeString(
                folder.resolve("pod.yaml"),
                "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a}]}");
        refuses(pod, "--policy=swarm", "remove --policy");
        refuses(pod, "--blast", "--blast works only in the model");
        refuses(pod, "--explain", "--explain works only in the model");
        refuses(pod, "--each=1,1GiB", "remove --each");
        refuses(pod, "--trials=0", "between 1 and 20, not 0");
        refuses(pod, "--machines=101", "on 100 nodes, not 1 on 101");
        refuses(
                Files.writeString(folder.resolve("c.yaml"), "services: {a: {image: a}}"),
                "--seed=1",
                "not Compose files");
        refuses("zone-failure", "--seed=1", "is a scenario");
    }
}
