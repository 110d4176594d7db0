package dev.drydock.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code drydock rollout} foretells. */
class RolloutCommandTest {
    @TempDir
    private Path folder;

    private Path shop;
    private Done done;

    @BeforeEach
    void write() throws IOException {
        shop = folder.resolve("shop.yaml");
        Files.writeString(shop, """
            services:
              web:
                image: shop/web:1
                deploy:
                  replicas: 6
                  update_config: { parallelism: 2, delay: 2s, monitor: 5s, order: stop-first }
            """);
    }

    private int drydock(Object... arguments) {
        done = Done.drydock(arguments);
        return done.status();
    }

    /**
     * Measured on Docker 20.10.24: 16.89 s, where T, a task's stop and start, was 1.94 s, Swarm's own waits included, which the
     * model has besides. That service was on no network; tasks of a stack serve on for 2 s before they are stopped, in each of
     * the three rounds. The prediction is held to 5 %.
     */
    @Test
    void swarmTakesAsLongAsARealOneDid() {
        String stopAndStart = "image: { name: web }, stop: 1.3s, start: 640ms, ready: 0s";
        int status = drydock(
                "rollout",
                shop.toString(),
                "--update",
                "web",
                "--orchestrator",
                "swarm",
                "--trials",
                "3",
                "--now",
                stopAndStart);
        assertThat(done.err()).isEmpty();
        assertThat(status).isZero();
        assertThat(done.out()).containsPattern("swarm +(21\\.[8-9]|22\\.[0-9]|23\\.[0-9])[0-9]* s ");
    }

    @Test
    void orchestratorsStandBesideEachOther() {
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--trials", "2"))
                .isZero();
        assertThat(done.out())
                .containsPattern("swarm +[0-9.]+ s .*0 of 2")
                .containsPattern("kubernetes +[0-9.]+ s .*0 of 2")
                .contains("web: updated");
    }

    /** Migrations end, or nothing that waits for them would ever start. */
    @Test
    void dockerComposeIsAmongTheOrchestrators() throws IOException {
        Files.writeString(shop, """
            services:
              web: { build: ., depends_on: { migrate: { condition: service_completed_successfully } } }
              migrate: { build: . }
            """);
        assertThat(drydock("rollout", shop, "--update", "web", "--trials", "1")).isZero();
        assertThat(done.out()).containsPattern("swarm +[0-9.]+ s .*0 of 1").containsPattern("compose +700 ms .*0 of 1");
    }

    @Test
    void limitsAreRequestsUnderKubernetes() throws IOException {
        Files.writeString(shop, "services: { web: { image: a, scale: 4, mem_limit: 8g } }");
        assertThat(drydock(
                        "rollout",
                        shop,
                        "--update",
                        "web",
                        "--trials",
                        "1",
                        "--machines",
                        "1",
                        "--for",
                        "15m",
                        "--no-cure"))
                .isOne();
        assertThat(done.out())
                .containsPattern("swarm +[0-9.]+ s .*0 of 1")
                .containsPattern("kubernetes +unfinished .*1 of 1")
                .contains("Kubernetes uses the limits of web as requests, because they state no requests.");
    }

    @Test
    void aBrokenRevisionIsTold() {
        drydock(
                "rollout",
                shop.toString(),
                "--update",
                "web",
                "--orchestrator",
                "swarm",
                "--trials",
                "2",
                "--with",
                "exits: { after: 1s, code: 1 }",
                "--no-cure");
        assertThat(done.out()).contains("2 of 2").contains("update paused");
    }

    @Test
    void theScenarioCanBeKept() throws IOException {
        Path scenario = folder.resolve("rollout.yaml");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--scenario", scenario.toString()))
                .isZero();
        assertThat(Files.readString(scenario)).contains("compose: [\"shop.yaml\"]");
        assertThat(drydock("validate", scenario.toString())).isZero();
    }

    @Test
    void whatIsWrongIsOneSentence() {
        assertThat(drydock("rollout", shop.toString(), "--update", "wep")).isEqualTo(2);
        assertThat(done.err()).contains("unknown workload 'wep' in --update; the files have web; did you mean 'web'?");
        assertThat(drydock("rollout", folder.resolve("none.yaml").toString(), "--update", "web"))
                .isEqualTo(2);
        assertThat(done.err()).contains("no such file");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--with", "strat: 1s"))
                .isEqualTo(2);
        assertThat(done.err()).contains("did you mean 'start'?");
    }

    @Test
    void filesBeforeAndAfterAChangeSayWhatRestarts() throws IOException {
        Path changed = folder.resolve("changed.yaml");
        Files.writeString(
                changed, Files.readString(shop).replace("web:1", "web:2").replace("delay: 2s", "delay: 1s"));
        assertThat(drydock("rollout", shop, changed, "--trials", "2")).isZero();
        assertThat(done.out())
                .containsPattern("docker compose up\n +web +replaced +image, deploy.update_config.delay\n")
                .containsPattern("docker stack deploy\n +web +replaced +image\n")
                .containsPattern("web +[0-9.]+ s .*0 of 2");
        assertThat(drydock("rollout", "--from", shop, changed, "--orchestrator", "swarm", "--trials", "2", "--json"))
                .isZero();
        assertThat(done.out()).contains("\"effect\" : \"replaced\"").doesNotContain("compose up");
        assertThat(drydock("rollout", shop, shop)).isZero();
        assertThat(done.out()).contains("Nothing is restarted.");
        Files.writeString(
                changed,
                Files.readString(shop)
                        .replace("replicas: 6", "replicas: 6\n      placement: { max_replicas_per_node: 3 }"));
        assertThat(drydock("rollout", shop, changed, "--orchestrator", "swarm")).isZero();
        assertThat(done.out()).contains("moved").doesNotContain("Nothing is restarted");
    }

    /** Most Compose files are no stacks; the effect of docker compose is reported for them too. */
    @Test
    void filesThatAreNoStackAreCompared() throws IOException {
        Files.writeString(
                shop,
                "services: { web: { image: a:1, env_file: none.env, mem_limit: 1g }, debug: { image: a:1, profiles:"
                        + " [d] } }");
        Path changed = folder.resolve("changed.yaml");
        Files.writeString(changed, Files.readString(shop).replace("a:1", "a:2"));
        assertThat(drydock("rollout", shop, changed, "--trials", "1")).isZero();
        assertThat(done.out())
                .containsPattern("docker compose up\n +web +replaced +image\n")
                .contains("docker stack deploy does not accept these files: drydock lint " + changed)
                .contains("This ignores the changes of debug")
                .doesNotContainPattern("debug +replaced");
        assertThat(drydock("rollout", shop, changed, "--orchestrator", "swarm")).isEqualTo(2);
        assertThat(done.err()).contains("mem_limit");
    }

    @Test
    void saysWhatIsMissingToCompareFiles() throws IOException {
        assertThat(drydock("rollout", shop)).isEqualTo(2);
        assertThat(done.err()).contains("--update WORKLOAD").contains("two files, before and after the change");
        assertThat(drydock("rollout", shop, shop, "--orchestrator", "kubernetes"))
                .isEqualTo(2);
        assertThat(done.err()).contains("--orchestrator must be compose or swarm for these files, not 'kubernetes'");
        Path wrong = Files.writeString(folder.resolve("wrong.yaml"), "services: { web: { image: [] } }");
        assertThat(drydock("rollout", shop, wrong)).isEqualTo(2);
        assertThat(done.err()).contains("wrong.yaml:1:");
    }

    @Test
    void aFileThatIsNoStackIsNotUpdatedUnderSwarm() throws IOException {
        Files.writeString(shop, "services: { web: { image: a, cpus: 1 } }");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--orchestrator", "swarm", "--trials", "1"))
                .isEqualTo(2);
        assertThat(done.err()).contains("services.web.cpus").contains("write deploy.resources.limits.cpus");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--trials", "1", "--for", "3m"))
                .isZero();
    }

    @Test
    void withoutReplicasThereIsNothingToUpdate() throws IOException {
        Files.writeString(shop, "services: { web: { image: a, scale: 0 } }");
        assertThat(drydock("rollout", shop, "--update", "web")).isEqualTo(2);
        assertThat(done.err()).contains("'web' has 0 replicas in these files");
    }

    @Test
    void composeFilesAreLiveOnlyUnderSwarmAndCompose() {
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--live", "--orchestrator", "kubernetes"))
                .isEqualTo(2);
        assertThat(done.err()).contains("--live under Kubernetes needs Kubernetes manifests");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--live", "--orchestrator", "swarm,compose"))
                .isEqualTo(2);
        assertThat(done.err()).contains("--live needs a single orchestrator");
        assertThat(drydock("rollout", shop.toString(), "--update", "web", "--live", "--machines", "3"))
                .isEqualTo(2);
        assertThat(done.err()).contains("remove --machines");
    }

    @Test
    void withoutDockerItSaysWhatIsMissing() {
        String before = System.getProperty("DOCKER_HOST");
        System.setProperty("DOCKER_HOST", "unix://" + folder.resolve("none.sock"));
        try {
            assertThat(drydock("rollout", shop.toString(), "--update", "web", "--live"))
                    .isEqualTo(3);
            assertThat(done.err()).contains("Docker is not running: install docker.io and start dockerd");
        } finally {
            if (before == null) {
                System.clearProperty("DOCKER_HOST");
            } else {
                System.setProperty("DOCKER_HOST", before);
            }
        }
    }
}
