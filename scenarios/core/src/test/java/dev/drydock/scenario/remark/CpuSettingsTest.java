package dev.drydock.scenario.remark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CPU settings that cannot be meant are refused, and those that the real system treats otherwise get a warning. */
class CpuSettingsTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static List<String> warnings(String nodes, String servers) {
        return warnings("""
                scenario: a test
                machines: { count: 1, cpu: 4 }
                nodes: { %s }
                services:
                  api: { traffic: { arrivals: { poisson: 1/s } }, work: 10us, servers: { %s } }
                """.formatted(nodes, servers));
    }

    private static List<String> warnings(String text) {
        return LOADER.load(new ScenarioText("test.yaml", text), List.of()).remarks().stream()
                .filter(remark -> !remark.forecast())
                .map(Remark::toString)
                .toList();
    }

    private static List<String> under(String orchestrator, String settings) {
        return warnings(
                "orchestrator: " + orchestrator + ", containers: { web: { " + settings + " } }", "containers: web");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubernetes | cpuLimit: 0.009           | cpuLimit: 0.01            | a quota of 1 ms, as in Kubernetes
            compose    | cpuLimit: 0.0001          | cpuLimit: 0               | limit of 0.001, which is simulated as a quota of 1 ms: Docker refuses
            kubernetes | cpu: 1, cpuLimit: 0.9     | cpu: 1, cpuLimit: 1       | refuses a limit below the request, 1
            kubernetes | cpu: 1, cpuLimit: 999m    | cpu: 500m, cpuLimit: 0.5  | a CPU limit of 0.999
            swarm      | cpuLimit: 4.5             | cpuLimit: 4               | above its machine's cores, 4
            kubernetes | idleCpu: 1, cpuLimit: 0.5 | cpu: 1, cpuLimit: 1e9     | its idleCpu of 1 uses up
            swarm      | cpuShares: 512            | cpu: 1, cpuLimit: 0.5     | Swarm gives all containers the same shares
            kubernetes | cpuShares: 512            | idleCpu: 1                | derives shares from the CPU request
            """)
    void doubtfulValuesGetAWarning(String orchestrator, String doubtful, String sound, String warning) {
        assertThat(under(orchestrator, doubtful))
                .singleElement()
                .asString()
                .startsWith("nodes.containers.web.cpu")
                .contains(warning);
        assertThat(under(orchestrator, sound)).isEmpty();
    }

    @Test
    void aBusyNeighbourMayBeLimited() {
        assertThat(warnings(
                        "orchestrator: swarm, containers: { web: {}, hog: { idleCpu: 2, cpuLimit: 0.5 } }",
                        "containers: web"))
                .isEmpty();
    }

    private static List<String> ofGroup(String machines, String nodes) {
        return warnings("""
                scenario: a test
                machines: { count: 3, %s }
                nodes: { group: { protocol: raft, count: 3, containers: etcd }, %s }
                workload: { arrivals: { poisson: 1/s } }
                """.formatted(machines, nodes));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            swarm      | cpu: 4   | cpuLimit: 0.5  | cpuLimit does not slow the group: its nodes take no CPU time
            kubernetes | cpu: 4   | cpuLimit: 0.5  | cpuLimit does not slow the group: its nodes take no CPU time
            swarm      | speed: 2 | start: 1s      | machines.speed has no effect
            """)
    void theyOnlyMatterToNodesThatCompute(String orchestrator, String machines, String settings, String warning) {
        String nodes = "orchestrator: " + orchestrator + ", containers: { etcd: { replicas: 3, " + settings + " } }";

        assertThat(ofGroup(machines, nodes)).singleElement().asString().contains(warning);
        assertThat(ofGroup(machines, nodes + ", cpu: { perMessage: 5us }")).isEmpty();
    }

    @Test
    void aLimitInAFileDoesNotSlowIdleNodesEither(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("stack.yaml"),
                "services: { etcd: { image: etcd, deploy: { replicas: 3, resources: { limits: { cpus: '0.5' } } } } }");

        assertThat(ofGroup("cpu: 4", "orchestrator: swarm, compose: '" + file + "'"))
                .anyMatch(warning -> warning.startsWith("nodes.group.containers have a CPU limit that does not slow"));
    }

    @Test
    void soDoThoseOfUpdatesAndFiles(@TempDir Path folder) throws IOException {
        String update =
                "orchestrator: kubernetes, containers: { web: { cpu: 1 } }, changes: [ { at: 1s, update: web, with: { cpuLimit: 0.5 } } ]";
        Path file = Files.writeString(
                folder.resolve("compose.yaml"), "services: { web: { image: a, cpus: 6, cpu_shares: 512 } }");

        assertThat(warnings(update, "containers: web"))
                .singleElement()
                .asString()
                .startsWith("nodes.changes[0].with.cpuLimit leaves web with a CPU limit of 0.5");
        assertThat(warnings("orchestrator: compose, compose: '" + file + "'", "containers: web"))
                .singleElement()
                .asString()
                .startsWith("nodes.compose leaves web with a CPU limit of 6");
        assertThat(warnings("orchestrator: kubernetes, compose: '" + file + "'", "containers: web"))
                .anyMatch(warning -> warning.startsWith("nodes.compose has cpu_shares for web"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpuLimit: -1   | containers: web             | must be at least 0
            cpuLimit: 1e10 | containers: web             | must be at most 1000000000
            cpuShares: 1   | containers: web             | 262144, not 1
            cpus: 1        | containers: web             | cpuLimit and memoryLimit for limits
            threads: 8     | containers: web             | servers: { containers: web, cores: 8 }
            cpu: 1         | containers: web, threads: 8 | must be written as cores
            cpu: 1         | groups: [ { workers: 8 } ]  | must be written as cores
            """)
    void errorsLeadToTheRightKeyOrValue(String settings, String servers, String error) {
        assertThatThrownBy(() -> warnings("orchestrator: compose, containers: { web: { " + settings + " } }", servers))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(error);
    }
}
