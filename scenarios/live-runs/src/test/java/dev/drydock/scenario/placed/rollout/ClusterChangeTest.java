package dev.drydock.scenario.placed.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.rollout.ChangedFiles;
import dev.drydock.manifest.rollout.RolloutOptions;
import dev.drydock.manifest.rollout.UpdateForecast;
import dev.drydock.manifest.rollout.UpdateWatch;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.UpdateVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    static RolloutOptions options(int machines) {
        return new RolloutOptions(
                Optional.empty(),
                ImportOptions.DEFAULT,
                "the files",
                Optional.empty(),
                Optional.of("" + machines),
                List.of(),
                List.of(),
                1,
                1,
                Optional.empty(),
                List.of());
    }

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
            1 | 3 | priorityClassName: system-cluster-critical | 1 | Failed: in the model, batch is down at the end
            """)
    void newFilesAreJudged(int replicas, int cpu, String more, int ready, String answer) throws IOException {
        RolloutOptions options = options(1);
        ChangedFiles files = new ChangedFiles(options, under -> new UpdateWatch("", List.of(), true, stop -> {}));
        List<Path> next = write("new.yaml", replicas, cpu, more);
        ChangedFiles.Plan plan =
                files.between(write("old.yaml", 1, 1, ""), next).getFirst();

        ChangeResult result = ClusterChange.to(next, plan, options).predict();

        assertThat(new ChangeAnswer(result).answer()).startsWith(answer);
        assertThat(result.model().getFirst().workload("web").readyAfter()).isEqualTo(ready);
        assertThat(result.succeeds()).isEqualTo(files.simulate(plan).succeeds());
    }

    @Test
    void aChangeThatNeverFinishedIsNotCalledDone() {
        VariantRecord faultless =
                new VariantRecord(new TreeMap<>(), "", 1, List.of(), List.of(), List.of(), List.of(), new TreeMap<>());
        ChangeCourse stuck = new ChangeCourse(Outcome.STUCK, 0, 0, "", List.of());

        assertThat(new ModelledChange.ObservedTrial(null, stuck, Set.of())
                        .under(new UpdateVerdict(faultless, List.of("web"))))
                .isEqualTo(stuck);
    }

    @Test
    @Tag("simulation")
    void thePredictionIsTheSameWithAndWithoutLive() throws IOException {
        Random random = new Random(1);
        List<String> versions = List.of(
                "ready: 5s",
                "exits: { after: 3h }",
                "ready: 20m",
                "exits: { after: 45s }",
                "ready: { exponential: 4m }");
        List<String> strategies = List.of("{}", "{ type: Recreate }", "{ rollingUpdate: { maxUnavailable: 1 } }");
        Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
        for (int i = 0; i < 20; i++) {
            String web = DEPLOYMENT
                            .formatted("web", 1 + random.nextInt(4), 1 + random.nextInt(2), "")
                            .replace("name: main,", "name: main, readinessProbe: { tcpSocket: { port: 80 } },")
                    + "  strategy: " + strategies.get(random.nextInt(3));
            List<Path> files = List.of(Files.writeString(
                    folder.resolve(i + ".yaml"), DEPLOYMENT.formatted("batch", 1, 1 + random.nextInt(5), "") + web));
            RolloutOptions options = options(2 + random.nextInt(3));
            ScenarioText text = options.scenario(ChangedFiles.read(files, ImportOptions.DEFAULT), files, "kubernetes")
                    .update("web", List.of(versions.get(i % versions.size())));
            UpdateForecast usual = new UpdateWatch("", List.of(), true, stop -> {})
                    .of(text, List.of("web"))
                    .orElseThrow();
            ChangeResult live = new ClusterChange(text, options).predict();
            ChangeCourse course = live.model().getFirst();
            seen.add(course.outcome());
            assertThat(live.succeeds()).as("manifest %d", i).isEqualTo(usual.succeeds());
            if (usual.succeeds()) {
                UpdateVerdict verdict =
                        UpdateVerdict.of(usual.record(), usual.workloads()).getFirst();
                assertThat(course.nanos()).as("manifest %d", i).isEqualTo((long)
                        verdict.summary("web", Measures.ROLLOUT).orElseThrow().max());
            }
        }
        assertThat(seen).containsExactly(Outcome.DONE, Outcome.STUCK, Outcome.CRASHING, Outcome.UNDECIDED);
    }
}
