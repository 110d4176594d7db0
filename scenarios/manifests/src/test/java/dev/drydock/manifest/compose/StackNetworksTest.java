package dev.drydock.manifest.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.scenario.text.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackNetworksTest {
    private static final String NETWORKS = """
        networks:
          engine: { external: true, name: bridge }
          host: { external: true }
          back: {}
          bridge: {}
        """;

    @TempDir
    private Path folder;

    private boolean isBridged(String service) throws IOException {
        Path file = folder.resolve("stack.yml");
        Files.writeString(file, "services: { web: { image: web, " + service + " } }\n" + NETWORKS);
        return ComposeFiles.read(List.of(file), new ImportOptions(List.of(), Map.of()), ScenarioFiles.AS_NAMED)
                .workloads()
                .getFirst()
                .swarm()
                .orElseThrow()
                .bridged();
    }

    @Test
    void onlyTheEnginesOwnBridgeIsNoNetworkOfTheSwarm() throws IOException {
        assertThat(isBridged("networks: [ engine ]")).isTrue();
        assertThat(isBridged("networks: { engine: {} }, ports: [ { target: 80, published: 80, mode: host } ]"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart: always",
                "network_mode: bridge",
                "networks: [ back ]",
                "networks: [ bridge ]",
                "networks: [ host ]",
                "networks: [ engine, back ]",
                "networks: [ engine ], ports: [ '8080:80' ]"
            })
    void anyOtherServiceLeavesTheLoadBalancerFirst(String service) throws IOException {
        assertThat(isBridged(service)).isFalse();
    }
}
