package dev.drydock.bench.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that {@link AgainstKubeScheduler} drew, with what Kubernetes 1.34.3 decided there. */
class ReplayTest {
    private static final Path FOLDER = Path.of("src/test/resources/kube-scheduler");

    private static Path manifests(int cluster) {
        return FOLDER.resolve(cluster + ".yaml");
    }

    private static List<String> decisions(int cluster) throws IOException {
        return Files.readAllLines(FOLDER.resolve(cluster + ".txt"));
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(ints = {117, 121, 174, 175})
    void theModelDecidesAsTheRealSchedulerDid(int cluster) throws IOException {
        Replay replay = new Replay(manifests(cluster)).of(decisions(cluster));

        assertThat(replay.differences()).isEmpty();
        assertThat(replay.agreed()).containsKeys("placed on one of the best nodes", "pending for the same reasons");
    }

    @Test
    void saysWhereTheModelDiffers() throws IOException {
        List<String> decisions = decisions(121);
        String placed = decisions.stream()
                .filter(line -> line.startsWith("placed "))
                .findFirst()
                .orElseThrow();
        String[] words = placed.split(" ", 4);
        String refused = "pending " + words[1] + " " + words[2] + " 0/5 nodes are available: 5 Too many pods.";

        Replay replay = new Replay(manifests(121)).of(List.of(refused));

        assertThat(replay.differences()).hasSize(1).first().asString().contains("5 Too many pods", "the model: c121-");
    }
}
