package dev.drydock.cli.place;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of {@code drydock place --blast}. */
class BlastTableTest {
    @TempDir
    private Path folder;

    /** Places two replicas, of which a machine holds only one. */
    private String blast(int machines) throws IOException {
        Path file = Files.writeString(folder.resolve("db.yaml"), """
            services:
              db:
                image: postgres:16
                deploy: { replicas: 2, resources: { reservations: { cpus: '3', memory: 6G } } }
            """);
        Done done = Done.drydock(
                "place", file, "--machines", machines + ",4,8GiB", "--policy", "swarm", "--blast", "--trials", 0);
        assertThat(done.status()).as(done.err()).isEqualTo(done.out().contains("nowhere to go") ? 1 : 0);
        return done.out();
    }

    @Test
    void aPredictionIsConditionalOnlyIfTheLostReplicasFitNowhere() throws IOException {
        assertThat(blast(2)).contains("Failed: ", "nowhere to go", "16.0 to 21.5 s if there is space");
        assertThat(blast(3)).contains("16.0 to 21.5 s").doesNotContain("if there is space", "nowhere to go");
    }
}
