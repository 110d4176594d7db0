package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.manifest.Omissions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command names what it ignores in the files if that can change its answer, and nothing else. */
class IgnoredBesideTheAnswerTest {
    private static final String OPERATED = object("monitoring.coreos.com/v1", "Prometheus", "replicas: 2");
    private static final String SENTENCE = "This ignores the Prometheus 'team', which may run pods.";
    private static final String PROFILED =
            "services: { web: { image: web:1 }, worker: { image: worker:1, profiles: [ full ] } }";

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    @Test
    void everyCommandSaysItInTextAndJson() throws IOException {
        Path file = files.write("a.yaml", web("", "", "") + OPERATED);
        List<List<Object>> commands = List.of(
                List.of("lint", file),
                List.of("place", file, "--policy", "kubernetes"),
                List.of("rollout", file, file),
                List.of("rollout", file, "--update", "web", "--trials", "1", "--for", "3m"));
        for (List<Object> command : commands) {
            assertThat(said(0, command.toArray())).as("%s", command).containsOnlyOnce(SENTENCE);
            assertThat(said(
                            0,
                            Stream.concat(command.stream(), Stream.of("--json")).toArray()))
                    .containsPattern("\"warnings\" ?: \\[ ?\"" + SENTENCE);
        }
    }

    @Test
    void aRunSaysItInTheTerminalAndOnItsPage() throws IOException {
        files.write("a.yaml", web("", "", "") + OPERATED);
        Path scenario = files.write("s.yaml", """
            scenario: start
            about: Does it start?
            duration: 20s
            measure: { trials: 1 }
            machines: { count: 1, cpu: 1, memory: 1GiB }
            nodes: { kubernetes: a.yaml, orchestrator: kubernetes }
            """);
        Path out = files.folder().resolve("run");
        assertThat(said(0, "run", scenario, "--out", out)).containsOnlyOnce("Warning: " + SENTENCE);
        assertThat(out.resolve("report.html")).content().contains("Warning: This ignores the Prometheus");
    }

    @Test
    void aNamedVolumeOfComposeMattersWhenMachinesFail() throws IOException {
        Path file = files.write("compose.yaml", """
            services:
              db: { image: db:1, volumes: [ "data:/var/lib/db" ] }
              web: { image: web:1, volumes: [ "./site:/srv:ro", /tmp ] }
            volumes: { data: {} }
            """);
        assertThat(said(0, "place", file, "--policy", "swarm", "--blast", "--trials", "0"))
                .contains("This ignores the named volumes of db, which may leave");
        assertThat(said(0, "place", file, "--policy", "swarm")).doesNotContain("ignores");
    }

    @Test
    void onlyTheAnswersThatItCanChangeNameIt() throws IOException {
        String hook = "lifecycle: { postStart: { exec: { command: [ warm-up ] } } }";
        Path file = files.write("a.yaml", web("", "", hook));
        assertThat(update(file)).contains("This ignores 'postStart' of web, which may make pods ready later.");
        assertThat(said(0, "lint", file)).doesNotContain("ignores");
        assertThat(said(0, "place", file, "--policy", "kubernetes")).doesNotContain("ignores");

        files.write("a.yaml", web("", "", "") + "---\n" + web("", "", hook).replace("web", "other"));
        assertThat(update(file)).doesNotContain("ignores");
    }

    @Test
    void filesWithoutWorkloadsDoNotPass() throws IOException {
        Path file = files.write("a.yaml", object("argoproj.io/v1alpha1", "Rollout", "replicas: 2"));
        Path tests = files.folder().resolve("lint.xml");
        String named = "This ignores the Rollout 'team'";
        assertThat(said(1, "lint", file, "--junit", tests))
                .startsWith("nothing was checked")
                .contains(named);
        assertThat(tests).content().contains("<failure");
        assertThat(said(2, "place", file)).contains(named);
        assertThat(said(2, "rollout", file, "--update", "team")).contains(named);
        assertThat(said(0, "rollout", file, file)).contains("Nothing was compared", named);
    }

    @Test
    void manyOmissionsMakeFewWords() {
        List<Omission> all = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            all.add(new Omission("a\u001b" + i % 2, "wait", Concern.PODS, "w" + i));
            all.add(new Omission("b", "fail " + i, Concern.PODS));
        }
        assertThat(Omissions.about().in(all))
                .hasSize(6)
                .startsWith("This ignores a\\u001b0 of w0, w2, w4 and 22 more and a\\u001b1 of w1, w3, w5 and 22 more,"
                        + " which may wait.")
                .endsWith("This ignores more that may change the answer; drydock import lists it.");
    }

    @Test
    void composeFilesNameHooksButNotTheUsualKeys() throws IOException {
        String usual = "services: { web: { image: web:1, command: a, environment: { A: b }, volumes: [ ./a:/a ] } }";
        assertThat(files.change(usual, usual.replace("web:1", "web:2"))).doesNotContain("Warning");
        assertThat(files.change(
                        usual,
                        usual.replace("command: a", "pre_stop: [ { command: a } ]")
                                .replace("web:1", "web:2")))
                .contains("This ignores 'pre_stop' of web");
    }

    @Test
    void placeAndRolloutTakeProfilesAndVariables() throws IOException {
        Path file = files.write("compose.yaml", PROFILED.replace("worker:1", "'worker:1', scale: '${N:-1}'"));
        Path changed = files.write("new.yaml", PROFILED.replace("worker:1", "worker:2"));

        assertThat(said(0, "place", file, "--policy", "swarm")).doesNotContain(" worker");
        assertThat(said(0, "place", file, "--policy", "swarm", "--profile", "full", "--env", "N=7"))
                .contains("8 containers", "--profile full --env N=7");
        assertThat(said(2, "rollout", file, "--update", "worker")).contains("'worker' belongs to a profile");
        assertThat(said(0, "rollout", file, "--update", "worker", "--profile", "*", "--trials", "1", "--for", "4m"))
                .contains("worker: updated");
        assertThat(said(0, "rollout", file, changed, "--env", "COMPOSE_PROFILES=full", "--trials", "1", "--for", "4m"))
                .contains("worker replaced image");
        assertThat(said(2, "place", files.write("s.yaml", "scenario: s"), "--env", "N=7"))
                .contains("nodes.env");
    }

    @Test
    void composeProfilesComeFromTheVariableUnlessTheyAreGiven() throws IOException {
        String changed = PROFILED.replace("worker:1", "worker:2");
        assertThat(files.change(PROFILED, changed))
                .contains("Nothing is restarted.", "This ignores the changes of worker");
        Path file = files.write("compose.yaml", PROFILED);
        assertThat(said(0, "import", file, "--env", "COMPOSE_PROFILES=debug, full"))
                .contains("2 workloads");

        files.write(".env", "COMPOSE_PROFILES=full\n");
        assertThat(files.change(PROFILED, changed))
                .contains("worker replaced image")
                .doesNotContain("Warning");
        assertThat(said(0, "import", file, "--profile", "debug")).contains("1 workload");
        assertThat(said(0, "import", file, "--env", "COMPOSE_PROFILES=")).contains("1 workload");
    }
}
