package dev.drydock.manifest.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Definition;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Target;
import dev.drydock.manifest.files.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The results of deploying a second file after the first with Docker Compose 5.1.1 and {@code docker stack deploy} of
 * Docker 20.10.24: containers were kept, restarted or replaced.
 */
class DockerRestartsTest {
    private static final String PROJECT = """
        services:
          web:
            %s
        networks: { n1: }
        volumes: { vol: , wol: }
        configs: { c1: { file: ./f }, c2: { file: ./f } }
        secrets: { s1: { file: ./f }, s2: { file: ./f } }
        """;

    @TempDir
    private Path folder;

    private List<Definition> read(String text, Target target) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        return Manifests.definitions(List.of(file), ImportOptions.DEFAULT.of(target));
    }

    private List<Consequence> between(String before, String after, Target target) throws IOException {
        return Consequences.of(read(before, target), read(after, target), target);
    }

    private String containers(String before, String after, Target target) throws IOException {
        String old = PROJECT.formatted(before);
        String now = PROJECT.formatted(after == null ? "x-nothing: 1" : after);
        return between(old, now, target).getFirst().effect().restarts() ? "new" : "kept";
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        command: [a, b] | command: ["a b"] | new | new
        command: echo a && b | command: [echo, a] | kept | new
        command: [] | | new | kept
        environment: [A=] | environment: [A] | new | new
        environment: { A: 1.50 } | environment: { A: '1.5' } | kept | kept
        labels: [a] | labels: { a: '' } | kept | kept
        ports: ['18080:80'] | ports: [{ target: 80, published: 18080 }] | kept | kept
        ports: ['18080-18081:80-81'] | ports: ['18080:80', '18081:81'] | kept | kept
        ports: ['18080:80', '18081:81'] | ports: ['18081:81', '18080:80'] | new | kept
        expose: ['80'] | | new | kept
        volumes: ['vol:/data:ro'] | volumes: [{ type: volume, source: vol, target: /data, read_only: true, volume: {} }] | kept | kept
        volumes: ['vol:/data'] | volumes: [{ type: volume, source: vol, target: /data }] | new | kept
        volumes: ['vol:/data'] | volumes: ['vol:/data/'] | kept | new
        volumes: ['vol:/data', 'wol:/e'] | volumes: ['wol:/e', 'vol:/data'] | new | new
        tmpfs: /run | | new | kept
        healthcheck: { test: exit 0 } | healthcheck: { test: [CMD-SHELL, exit 0] } | kept | kept
        healthcheck: { test: exit 0, interval: 30s } | healthcheck: { test: exit 0 } | new | new
        healthcheck: { test: exit 0, start_period: 0s } | healthcheck: { test: exit 0 } | new | kept
        healthcheck: { disable: true } | healthcheck: { test: [NONE] } | new | kept
        healthcheck: {} | | new | new
        stop_grace_period: 10s | | new | new
        restart: 'no' | | new | kept
        restart: always | restart: unless-stopped | new | kept
        restart: always | | new | new
        init: false | | new | new
        tty: false | | kept | kept
        oom_score_adj: 100 | | new | kept
        extra_hosts: ['a:127.0.0.1'] | extra_hosts: { a: 127.0.0.1 } | kept | kept
        extra_hosts: ['a:127.0.0.1', 'b:127.0.0.1'] | extra_hosts: ['b:127.0.0.1', 'a:127.0.0.1'] | kept | new
        ulimits: { nofile: 1024 } | ulimits: { nofile: { soft: 1024, hard: 1024 } } | new | kept
        networks: [default] | | kept | kept
        networks: { default: {} } | | new | kept
        networks: [default, n1] | networks: [n1, default] | kept | kept
        configs: [c1] | configs: [{ source: c1 }] | kept | kept
        configs: [c1, c2] | configs: [c2, c1] | new | kept
        secrets: [s1] | secrets: [{ source: s1, target: s1 }] | new | kept
        secrets: [s1] | secrets: [{ source: s1, target: /run/secrets/s1 }] | kept | new
        secrets: [{ source: s1, mode: 0440 }] | secrets: [{ source: s1, mode: 288 }] | kept | kept
        devices: ['/dev/null:/dev/x'] | devices: ['/dev/null:/dev/x:rwm'] | kept | kept
        deploy: {} | | new | kept
        deploy: { replicas: 1 } | | new | kept
        deploy: { replicas: 1 } | deploy: {} | kept | kept
        deploy: { mode: replicated } | | new | kept
        deploy: { endpoint_mode: vip } | | new | kept
        deploy: { resources: {} } | deploy: {} | kept | kept
        deploy: { restart_policy: { condition: any } } | | new | new
        command: "echo 'a b'" | command: [echo, 'a b'] | kept | kept
        command: "echo `a b`" | command: [echo, "`a b`"] | kept | new
        cap_add: [NET_ADMIN] | cap_add: [CAP_NET_ADMIN] | new | kept
        ports: ["0.0.0.0:18080:80"] | ports: ["18080:80"] | new | kept
        image: web | image: index.docker.io/library/web | new | kept
        """)
    void spellingsThatDockerReadsAlikeRestartNothing(String before, String after, String compose, String swarm)
            throws IOException {
        assertThat(containers(before, after, Target.COMPOSE)).isEqualTo(compose);
        assertThat(containers(before, after, Target.SWARM)).isEqualTo(swarm);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        networks: { default: { labels: { a: b } } } | RESTARTED | UPDATED
        networks: { default: { name: other } } | REPLACED | REPLACED
        volumes: { vol: { name: other } } | REPLACED | REPLACED
        volumes: { vol: { labels: { a: b } } } | UPDATED | REPLACED
        volumes: { vol: , unused: } | UNCHANGED | UNCHANGED
        x-note: a | UNCHANGED | UNCHANGED
        """)
    void networksAndVolumesBelongToTheServicesThatUseThem(String top, DeployEffect compose, DeployEffect swarm)
            throws IOException {
        String before = "services: { web: { image: web, volumes: ['vol:/data'] } }\n";
        assertThat(between(before, before + top, Target.COMPOSE).getFirst().effect())
                .isEqualTo(compose);
        assertThat(between(before, before + top, Target.SWARM).getFirst().effect())
                .isEqualTo(swarm);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        network_mode: 'service:db' | REPLACED | network_mode
        pid: 'service:db' | REPLACED | pid
        volumes_from: ['db:ro'] | REPLACED | volumes_from
        links: ['db:database'] | RESTARTED | links
        depends_on: { db: { condition: service_started, restart: true } } | RESTARTED | depends_on.db.restart
        """)
    void composeRestartsWhatUsesAReplacedContainer(String uses, DeployEffect effect, String key) throws IOException {
        String before = "services: { web: { image: web, " + uses + " }, db: { image: 'db:1' } }";
        Consequence web =
                between(before, before.replace("db:1", "db:2"), Target.COMPOSE).getFirst();
        assertThat(web).isEqualTo(new Consequence("web", effect, List.of(key), "db is replaced"));
    }

    @Test
    void longRangesOfPortsAreCompared() throws IOException {
        String before = "services: { web: { image: web, ports: ['1-65000:1-65000'] } }";
        assertThat(between(before, before, Target.COMPOSE).getFirst().effect()).isEqualTo(DeployEffect.UNCHANGED);
        assertThat(between(before, before.replace("65000", "65001"), Target.COMPOSE)
                        .getFirst()
                        .keys())
                .containsExactly("ports");
    }

    @Test
    void dependenciesAloneRestartNothing() throws IOException {
        String before = "services: { web: { image: web, depends_on: [db] }, db: { image: 'db:1' } }";
        assertThat(between(before, before.replace("db:1", "db:2"), Target.COMPOSE))
                .extracting(Consequence::effect)
                .containsExactly(DeployEffect.UNCHANGED, DeployEffect.REPLACED);
    }

    @ParameterizedTest
    @CsvSource({"COMPOSE", "SWARM"})
    void variablesCountWhereverTheyAreWritten(Target target) throws IOException {
        Files.writeString(folder.resolve("one.env"), "A=1\nB=2\n");
        Files.writeString(folder.resolve("two.env"), "A=1\nB=3\n");
        String files = "services: { web: { image: web, env_file: one.env } }";
        String written = "services: { web: { image: web, environment: { A: 1, B: 2 } } }";
        assertThat(between(files, written, target).getFirst().effect()).isEqualTo(DeployEffect.UNCHANGED);
        assertThat(between(files, files.replace("one", "two"), target).getFirst())
                .isEqualTo(new Consequence("web", DeployEffect.REPLACED, List.of("environment.B"), ""));
    }
}
