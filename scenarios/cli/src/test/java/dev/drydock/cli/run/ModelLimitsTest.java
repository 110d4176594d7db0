package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits of the model are shown wherever the answer is. */
class ModelLimitsTest {
    /** Has three: work that may be waiting, short work on a shared core, and a broker that takes no time. */
    private static final String SCENARIO = """
            scenario: Three limits
            duration: 3s
            measure: { trials: 1, warmup: 0s }
            machines: { count: 1, cpu: 1 }
            nodes: { orchestrator: kubernetes, containers: { web: { cpu: 0.2 }, db: { cpuLimit: 0.2 }, batch: { cpu: 0.5, idleCpu: 1 } } }
            services:
              api: { traffic: { arrivals: { constant: 2/s } }, work: 1ms, servers: { containers: web } }
              store: { traffic: { arrivals: { constant: 1/s } }, work: 60ms, servers: { containers: db, cores: 8 } }
            queues:
              jobs: { rabbitmq: {}, publish: { constant: 2/s }, consumers: { work: 1ms } }
            answer: [ api.sojourn.p50, store.sojourn.p50, jobs.sojourn.p50 ]
            """;

    @TempDir
    Path folder;

    private static List<String> limits(Done done) {
        assertThat(done.status()).as("%s", done.err()).isZero();
        return done.out().lines().filter(line -> line.contains("Caveat")).toList();
    }

    @Test
    @Tag("simulation")
    void aPipeAndThePageGetAllAndOneScreenTheGravest() throws IOException {
        Path scenario = Files.writeString(folder.resolve("three.yaml"), SCENARIO);
        Path out = folder.resolve("run");

        assertThat(limits(Done.drydock("run", scenario, "--out", out))).hasSize(3);
        assertThat(Files.readString(out.resolve("report.html")))
                .contains("Caveat (jobs): The simulated broker adds no latency", "Kubernetes 1.34 and RabbitMQ 4.2.5");
        assertThat(limits(Done.inTerminal(80, 24, "run", scenario, "--out", out, "--no-report")))
                .satisfiesExactly(first -> assertThat(first).contains("The model treats all of `work`"));
    }

    @Test
    @Tag("simulation")
    void everyFormNamesTheVersions() throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("three.yaml"), SCENARIO.replace("rabbitmq: {}", "rabbitmq: { version: 4.3 }"));
        Path out = folder.resolve("run");
        String versions = "Modelled on Kubernetes 1.34 and RabbitMQ 4.3.";

        assertThat(Done.drydock("run", scenario, "--out", out).out()).contains(versions);
        assertThat(Files.readString(out.resolve("report.html"))).contains(versions);
        String screen = Done.inTerminal(80, 24, "report", out).out();
        assertThat(screen).contains(versions);
        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(24);
    }

    @Test
    void rolloutNamesThemForAQuickUpdateOnly() throws IOException {
        Path stack = Files.writeString(folder.resolve("stack.yml"), """
                services:
                  web: { image: web, deploy: { replicas: 2, update_config: { order: start-first, monitor: 1s } } }
                """);

        assertThat(limits(Done.drydock("rollout", stack, "--update", "web", "--trials", 1, "--orchestrator", "swarm")))
                .singleElement()
                .asString()
                .contains("Swarm's network");
        assertThat(limits(Done.drydock(
                        "rollout",
                        stack,
                        "--update",
                        "web",
                        "--trials",
                        1,
                        "--orchestrator",
                        "swarm",
                        "--with",
                        "start: 20s")))
                .isEmpty();
    }
}
