package dev.drydock.scenario.placed.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.rollout.ChangedFiles;
import dev.drydock.manifest.rollout.RolloutOptions;
import dev.drydock.manifest.rollout.UpdateWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The model beside a real cluster judges new files by itself, and as the command does without {@code --live}. */
class ClusterChangeTest {
    private static final String DEPLOYMENT = """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: %1$s }
            spec:
              replicas: %2$s
              selector: { matchLabels: { app: %1$s } }
              template:
                metadata: { labels: { app: %1$s } }
                spec: { containers: [ { name: main, image: "app:1", resources: { requests: { cpu: %3$s } } } ], %4$s }
            """;

    @TempDir
    private Path folder;

    private List<Path> write(String name, int replicas, int cpu, String more) throws IOException {
        return List.of(Files.writeString(
                folder.resolve(name),
                DEPLOYMENT.formatted("batch", 1, 2, "") + DEPLOYMENT.formatted("web", replicas, cpu, more)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | terminationGracePeriodSeconds: 5           | 1 | The rollout takes
            2 | 1 | ''                                         | 2 | The rollout takes
            1 | 3 | ''                                         | 1 | Failed: the rollout is stuck
            1 | 3 | priorityClassName: system-cluster-critical | 1 | Failed: in the model, batch gets 0 of 1
            """)
    void newFilesAreJudged(int replicas, int cpu, String more, int ready, String answer) throws IOException {
        RolloutOptions options = new RolloutOptions(
                Optional.empty(),
                ImportOptions.DEFAULT,
                "the files",
                Optional.empty(),
                Optional.of("1"),
                List.of(),
                List.of(),
                1,
                1,
                Optional.empty(),
                List.of());
        ChangedFiles files = new ChangedFiles(options, under -> new UpdateWatch("", List.of(), true, stop -> {}));
        List<Path> next = write("new.yaml", replicas, cpu, more);
        ChangedFiles.Plan plan =
                files.between(write("old.yaml", 1, 1, ""), next).getFirst();

        ChangeResult result = ClusterChange.to(next, plan, options).predict(false);

        assertThat(new ChangeAnswer(result).answer()).startsWith(answer);
        assertThat(result.model().getFirst().workload("web").readyAfter()).isEqualTo(ready);
        assertThat(result.succeeds()).isEqualTo(files.simulate(plan).succeeds());
    }
}
