package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.InputIndex.Entry;
import dev.drydock.record.files.InputIndex.Kept;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunInputsTest {
    private static final String SERVICE = """
            scenario: Measured work
            duration: 2s
            measure: { trials: 2, warmup: 0s }
            services:
              api:
                traffic: { load: 50% }
                work: { empirical: { file: ../work.csv, column: a, unit: 1ms } }
                servers: { count: 2 }
                balancer: { policy: random }
            """;

    @TempDir
    Path temporary;

    private Path write(String name, String text) throws IOException {
        Path file = temporary.resolve("here").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private ScenarioRun containers(String files) throws IOException {
        return ScenarioRun.of(ScenarioText.read(write("lab/s.yaml", """
                scenario: Containers
                duration: 5s
                measure: { trials: 1, warmup: 0s }
                machines: { count: 2, cpu: 4, memory: 8GiB }
                nodes: { %s }
                """.formatted(files))));
    }

    private ScenarioRun compose() throws IOException {
        write("base.yml", "services: { base: { image: 'web:1', environment: { KEY: &k hunter2-a, AGAIN: *k } } }\n");
        Path absolute = write("far/db.yml", """
                services:
                  db:
                    image: db:1
                    environment: [ "PASSWORD=hunter2-b" ]
                    healthcheck: { test: [ CMD, ping, "${PASSWORD:?}" ] }
                """);
        write("lab/.env", "# was hunter2-c\nPASSWORD=hunter2-d\nREPLICAS=3\nPEM='x\nhunter2e=\n'\n");
        write("lab/compose.yml", """
                include: [ '%s' ]
                services:
                  web:
                    extends: { file: ../base.yml, service: base }
                    deploy: { replicas: "${REPLICAS:-1}" }
                """.formatted(absolute));
        return containers("compose: compose.yml, orchestrator: swarm");
    }

    private ScenarioRun service(String... settings) throws IOException {
        write("work.csv", "a,b\n1,10\n2,20\n3,30\n");
        return ScenarioRun.of(ScenarioText.read(write("lab/s.yaml", SERVICE)), settings);
    }

    /** Runs the trials from copies, after the originals are gone; returns the text of the copies. */
    private String assertSameElsewhere(ScenarioRun run) throws IOException {
        RunRecord here = run.run();
        Path there = temporary.resolve("there");
        List<Path> copies = RunInputs.of(run).copyTo(there);
        FileTree.remove(temporary.resolve("here"));
        assertThat(run.run(StoredInputs.in(there).simulator(), 1).variants())
                .extracting(VariantRecord::traceHash)
                .isEqualTo(
                        here.variants().stream().map(VariantRecord::traceHash).toList());
        StringBuilder all = new StringBuilder();
        for (Path copy : copies) {
            all.append(Files.readString(copy));
        }
        return all.toString();
    }

    @Test
    void aComposeProjectRunsFromItsCopiesWhichHaveNoSecrets() throws IOException {
        assertThat(assertSameElsewhere(compose()))
                .contains("REPLICAS=3", "PASSWORD=redacted")
                .doesNotContain("hunter2");
    }

    @Test
    void manifestsRunFromTheirCopiesWhichHaveNoSecrets() throws IOException {
        write("lab/all.yaml", """
                # \uD83D\uDEA2
                apiVersion: v1
                kind: Secret
                metadata: { name: keys }
                stringData:
                  key: |
                    hunter2-a
                  other: hunter2-b
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web }
                spec:
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web } }
                    spec: { containers: [ { name: web, image: "web:1", env: [ { name: A, value: hunter2-c } ] } ] }
                """);
        assertThat(assertSameElsewhere(containers("kubernetes: all.yaml, orchestrator: kubernetes")))
                .contains("kind: Secret")
                .doesNotContain("hunter2");
    }

    @Test
    void dataFilesAndAModelWithAnAbsoluteNameRunFromTheirCopies() throws IOException {
        Path model = write("model.yaml", "services: { api: { balancer: { latency: 1ms } } }\n");
        assertSameElsewhere(service("model='" + model + "'", "sweep={services.api.work.empirical.column: [a, b]}"));
    }

    @Test
    void anEnvFileIsPartOfTheFingerprintIfItChangesTheWorkloads() throws IOException {
        List<String> before = RunIdentity.parts(compose());
        write("lab/.env", "PASSWORD=other\nREPLICAS=3\n");
        assertThat(RunIdentity.parts(containers("compose: compose.yml, orchestrator: swarm")))
                .isEqualTo(before);
        write("lab/.env", "PASSWORD=other\nREPLICAS=4\n");
        assertThat(RunIdentity.parts(containers("compose: compose.yml, orchestrator: swarm")))
                .isNotEqualTo(before);
    }

    @Test
    void aDataFileIsKeptOnlyIfTheSweepNeedsIt() throws IOException {
        assertThat(RunInputs.of(service("sweep={services.api.servers.count: [1, 2]}"))
                        .files())
                .extracting(Entry::kept)
                .containsExactly(Kept.IN_SCENARIO);
        assertThat(RunInputs.of(service("sweep={services.api.work.empirical.column: [a, b]}"))
                        .files())
                .extracting(Entry::kept)
                .containsExactly(Kept.COPIED);
    }

    @Test
    void aFolderKeepsFilesAsTheyWereWhenTheRunBeganAndRefusesAChangedCopy() throws IOException {
        RunInputs inputs = RunInputs.of(service("sweep={services.api.work.empirical.column: [a, b]}"));
        write("work.csv", "edited during the run");
        RunFolder folder = RunFolder.create(temporary.resolve("run"));
        assertThat(inputs.keepIn(folder)).isEmpty();
        StoredInputs stored = StoredInputs.of(folder);
        Path copy = stored.files(ScenarioFiles.AS_NAMED).data(Path.of("../work.csv"), "");
        assertThat(copy).content().startsWith("a,b");

        Files.writeString(copy, "a,b\n1,1\n");
        assertThatThrownBy(() -> stored.files(ScenarioFiles.AS_NAMED))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("is damaged or was changed");
        Files.delete(copy);
        assertThatThrownBy(() -> stored.files(ScenarioFiles.AS_NAMED)).hasMessageContaining("is missing");
    }
}
