package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The schemas of {@code --json} describe what the commands really print. */
class OutputSchemasTest {
    private static final String GROUP = """
            scenario: A group
            duration: 5s
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 50/s } }
            measure: { trials: 2 }
            expect: [ linearizable, throughput > 1000/s ]
            """;

    private static final String QUEUE = """
            scenario: A queue
            duration: 5s
            services:
              api:
                traffic: { arrivals: { poisson: 50/s } }
                work: { exponential: 10ms }
                servers: { count: 1 }
                balancer: { policy: [random, two-choices] }
            measure: { trials: 2 }
            """;

    private static final String SHOP = """
            services:
              web:
                image: web:1
                healthcheck: { test: [ CMD, a ], interval: 1s }
                depends_on: [ db ]
                deploy: { replicas: 2, resources: { reservations: { memory: 600M } } }
              db: { image: postgres }
            """;

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static void assertDescribed(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of(arguments));
        words.add("--json");
        Done done = drydock(words.toArray());
        assertThat(done.status()).as(done.err()).isLessThan(2);
        PrintedJson.assertMatchesSchema((String) arguments[0], done.out());
    }

    @Test
    void everyCommandWithJsonHasASchema() {
        List<String> with = new ArrayList<>();
        Drydock.commandLine().getSubcommands().forEach((name, command) -> {
            if (command.getCommandSpec().findOption("--json") != null) {
                with.add(name);
            }
            assertThat(command.getSubcommands().values())
                    .extracting(CommandLine::getCommandSpec)
                    .allMatch(each -> each.findOption("--json") == null);
        });

        assertThat(new OutputSchemas.Commands()).containsExactlyInAnyOrderElementsOf(with);
        assertThat(with)
                .allSatisfy(name -> assertThat(
                                drydock("schema", name).json().path("$id").asString())
                        .isEqualTo("urn:drydock:output:" + name));
        assertThat(drydock("schema", "rnu")).isEqualTo(new Done(2, "", """
                drydock: no command 'rnu' prints JSON; did you mean 'run'?
                """));
    }

    @Test
    @Tag("simulation")
    void runs() throws IOException {
        Path scenario = file("group.yaml", GROUP);
        Path record = folder.resolve("run");
        assertDescribed("run", scenario, "--out", record, "--no-report", "--seed", 1L << 60);
        assertDescribed("report", record, "--out", folder.resolve("page"));
        assertDescribed("run", scenario, "--out", record, "--no-report", "--trials", 1);
    }

    @Test
    void comparisons() throws IOException {
        Path scenario = file("queue.yaml", QUEUE);
        Path record = folder.resolve("run");
        assertDescribed("compare", scenario, "--out", record, "--no-report", "--baseline", "random");
        assertDescribed("compare", scenario, "--out", record, "--no-report", "--trials", 1, "--no-references");
    }

    @Test
    @Tag("simulation")
    void manifests() throws IOException {
        Path shop = file("compose.yaml", SHOP);
        Path changed = file("changed.yaml", SHOP.replace("web:1", "web:2"));
        assertDescribed("lint", shop, "--machines", "1,1,1GiB");
        assertDescribed("lint", "--rules");
        assertDescribed("import", shop);
        assertDescribed("place", shop, "--machines", "3,4,8GiB", "--blast", "--explain", "--trials", 1);
        assertDescribed("place", shop, "--machines", "1,1,1GiB", "--explain");
        assertDescribed("rollout", shop, "--update", "web", "--trials", 1);
        assertDescribed("rollout", shop, changed, "--trials", 1);
    }

    @Test
    void histories() throws IOException {
        String written = """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                """;
        assertDescribed("check", file("right.edn", written));
        assertDescribed("check", file("wrong.edn", written + """
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value 5}
                """));
        assertDescribed("check", file("skew.edn", """
                {:process 0, :start 1, :end 3, :value [[:r :x nil] [:append :y 1]]}
                {:process 1, :start 2, :end 4, :value [[:r :y nil] [:append :x 1]]}
                """));
        assertDescribed("check", file("cas.edn", written + """
                {:process 0, :type :invoke, :f :cas, :value [1 2]}
                {:process 0, :type :fail, :f :cas, :value [1 2]}
                """));
    }
}
