package dev.drydock.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.lab.containers.Containers;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.Protocols;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compose files and manifests get the same answers in a browser and on the JVM. */
@Tag("browser")
class SameAnswersTest {
    private static final String COMPOSE = """
            services:
              web:
                image: nginx
                deploy: { replicas: 4, resources: { reservations: { cpus: "1.5", memory: 1G } } }
              db: { image: "postgres:17", env_file: db.env }
            """;

    private static final String MANIFEST = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              replicas: 3
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec: { containers: [ { name: web, image: "<b>nginx</b>", resources: { requests: { cpu: 500m } } } ] }
            """;

    @TempDir
    private Path folder;

    @Test
    void containersGetTheSameAnswers() throws Exception {
        Containers jvm = new Containers(folder, Protocols.builtIn());
        LabTab tab = LabTab.open();
        try {
            for (Object[] given : new Object[][] {
                {"compose.yaml", COMPOSE, "db.env", "A=1"},
                {"web.yaml", MANIFEST},
                {"broken.yaml", "services: { web: { image: 'a } }"},
                {"compose.yaml", COMPOSE}
            }) {
                String files = JsonText.inScript(JsonMap.of(given));
                String options = "{\"machines\": \"2,4,8GiB\", \"needs\": \"0.25,256MiB\"}";
                assertThat(tab.call("lint", files, options)).isEqualTo(jvm.lint(files, options));
                assertThat(tab.call("place", files, options)).isEqualTo(jvm.place(files, options));
                assertThat(tab.call("rollout", files, options)).isEqualTo(jvm.rollout(files, options));
            }
        } finally {
            tab.close();
        }
    }
}
