package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.MachineReplicas;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An update to a new version of the deployed files also applies its number of replicas and update settings. */
class ChangedFilesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        write("before.yml", "web", 4, 1);
        write("after.yml", "web", 6, 2);
        write("renamed.yml", "shop", 6, 2);
    }

    private void write(String file, String service, int replicas, int parallelism) throws IOException {
        Files.writeString(folder.resolve(file), """
            services:
              %s:
                image: %s
                deploy: { replicas: %d, update_config: { parallelism: %d, delay: 2s } }
            """.formatted(service, file, replicas, parallelism));
    }

    private TrialRecord run(String orchestrator, String changes) throws Mistakes {
        String text = """
            scenario: a test
            duration: 60s
            machines: { count: 3, cpu: 4 }
            nodes:
              compose: before.yml
              orchestrator: %s
              containers: { web: { start: 500ms, ready: 0s, stop: 0s } }
              changes: [%s]
            """.formatted(orchestrator, changes);
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText(folder.resolve("test.yaml").toString(), text), List.of())
                .scenario();
        return Trials.run(scenario.trial(PROTOCOLS), 1, 1).record();
    }

    @ParameterizedTest
    @ValueSource(strings = {"swarm", "kubernetes", "compose", "{ placement: best-fit }"})
    void everyOrchestratorDeploysTheNewVersion(String orchestrator) throws Mistakes {
        TrialRecord trial = run(orchestrator, "{ at: 10s, update: web, to: after.yml }");
        assertThat(trial.replicas())
                .last()
                .extracting(ReplicaPoint::wanted, ReplicaPoint::serving)
                .containsExactly(6, 6);
        assertThat(trial.machines().stream().mapToInt(MachineReplicas::before).sum())
                .isEqualTo(4);
        assertThat(trial.machines().stream().mapToInt(MachineReplicas::after).sum())
                .isEqualTo(6);
        assertThat(trial.verdicts())
                .allMatch(verdict -> verdict.detail().equals("everything that was planned happened"));
    }

    /** Four replicas, two at a time, 2 s apart: two rounds instead of the four of the previous version. */
    @Test
    void theNewRulesForUpdatesCount() throws Mistakes {
        double before = run("swarm", "{ at: 10s, update: web }").measures().get("web.rollout");
        double after = run("swarm", "{ at: 10s, update: web, to: after.yml }")
                .measures()
                .get("web.rollout");
        assertThat(before - after).isGreaterThan(4e9);
    }

    @Test
    void valuesBesideContainersCountToo() throws Mistakes {
        TrialRecord trial = run("swarm", "{ at: 10s, update: web, with: { replicas: 5 } }");
        assertThat(trial.replicas()).last().extracting(ReplicaPoint::serving).isEqualTo(5);
    }

    @Test
    void refusesWhatCannotBeTheNewVersion() {
        assertThatThrownBy(() -> run("swarm", "{ at: 10s, update: web, to: renamed.yml }"))
                .hasMessageContaining("the new files have no workload 'web'; they have shop");
        assertThatThrownBy(() -> run("swarm", "{ at: 10s, update: web, to: nothing.yml }"))
                .hasMessageContaining("there is no file 'nothing.yml'");
        assertThatThrownBy(() -> run("swarm", "{ at: 10s, update: web, with: { kind: global } }"))
                .hasMessageContaining("cannot change the kind of web");
    }
}
