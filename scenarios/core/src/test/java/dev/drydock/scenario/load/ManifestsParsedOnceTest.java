package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mesh, the deployment and all variants share one import. */
class ManifestsParsedOnceTest {
    @Test
    void aScenarioParsesItsManifestsOnce(@TempDir Path folder) throws IOException {
        Path pod = Files.writeString(
                folder.resolve("pod.yaml"),
                "{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: a, image: a }] } }");
        List<Object> requests = new ArrayList<>();
        ScenarioFiles counting = new ScenarioFiles() {
            @Override
            public Path locate(Path name, Kind kind) {
                return pod;
            }

            @Override
            public <T> T parsed(Object request, Class<T> type, Supplier<T> parser) {
                requests.add(request);
                return parser.get();
            }
        };
        String text = """
                scenario: Once
                duration: 1m
                machines: { count: 1 }
                nodes: { kubernetes: pod.yaml, orchestrator: [kubernetes, swarm] }
                services: { api: { traffic: { arrivals: { poisson: 1/s } }, work: 1ms, servers: { containers: web } } }
                """;
        new ScenarioLoader(Protocols.builtIn()).load(new ScenarioText("once.yaml", text, counting), List.of());
        assertThat(requests).hasSize(1);
    }
}
