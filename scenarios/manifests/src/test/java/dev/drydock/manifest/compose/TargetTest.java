package dev.drydock.manifest.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Target;
import dev.drydock.scenario.text.ScenarioFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Files that each target rejects. Tried with docker stack deploy 28.2 and docker compose config; checks that only an
 * engine or a Swarm makes are taken from their sources.
 */
class TargetTest {
    @TempDir
    private Path folder;

    private List<String> errors(Target target, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        return ComposeFiles.read(List.of(file), ImportOptions.DEFAULT.of(target), ScenarioFiles.AS_NAMED)
                .findings()
                .stream()
                .filter(each -> each.kind() == Finding.Kind.ERROR)
                .map(each -> each.path() + ": " + each.text())
                .toList();
    }

    private void assertRefused(Target target, String text, String expected) throws IOException {
        if (expected == null) {
            assertThat(errors(target, text)).isEmpty();
        } else {
            assertThat(errors(target, text)).singleElement().asString().contains(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "mem_limit: 512m | mem_limit: docker stack deploy has no key 'mem_limit' here: write"
                        + " deploy.resources.limits.memory",
                "cpus: 1 | write deploy.resources.limits.cpus",
                "scale: 2 | write deploy.replicas",
                "profiles: [ a, '' ] | to a separate file",
                "depends_on: { a: { condition: service_started } } | accepts only a list of names",
                "depends_on: [ b ] | ",
                "deploy: { replicas: '3' } | needs a whole number here: write 3 without quotes",
                "deploy: { replicas: 3 } | ",
                "deploy: { replicas: `${N:-3}` } | ",
                "deploy: | ",
                "ports: | needs a list here: add one, or remove the key",
                "deploy: { resources: { limits: { cpus: 0.5 } } } | needs a text here: put 0.5 in quotes",
                "deploy: { resources: { limits: { memory: 2M } } } | at least 4 MiB of memory, not 2M",
                "deploy: { resources: { reservations: { devices: [ { count: 1 } ] } } } | write generic_resources",
                "deploy: { x-mine: 1 } | has no key 'x-mine' here",
                "x-mine: 1 | ",
                "hostname: `${A:+b}` | substitutes only ${NAME}",
                "hostname: `${A:-${B:-c}}` | substitutes only ${NAME}",
                "hostname: `$${A:+b}` | ",
                "environment: { DEBUG: true } | needs a text here: put true in quotes",
                "environment: { DEBUG: yes, PORT: 80, EMPTY: } | ",
                "environment: [ A=1, A=1 ] | does not allow duplicates",
                "command: [ a, a ] | ",
                "hostname: 5 | needs a text here: put 5 in quotes",
                "init: 'true' | write true without quotes",
                "stop_grace_period: 30 | needs a duration with its unit: write 30s",
                "stop_grace_period: '30' | write 30s",
                "stop_grace_period: 1d | needs a duration",
                "stop_grace_period: 1m30s | ",
                "ports: [ { target: 80, published: '80' } ] | needs a whole number here: write 80 without quotes",
                "ports: [ { target: 80, published: 80, host_ip: 127.0.0.1 } ] | Swarm publishes on every address",
                "ports: [ `80:80`, `127.0.0.1:80:81` ] | port 127.0.0.1:80/tcp is published twice",
                "ports: [ `53:53`, `53:53/udp`, 8080, 8081 ] | ",
                "deploy: { endpoint_mode: dnsrr }, ports: [ `80:80` ] | every port must have 'mode: host'",
                "deploy: { endpoint_mode: dnsrr }, ports: [ { target: 80, published: 80, mode: host } ] | ",
                "deploy: { mode: global, replicas: 2 } | must not have replicas",
                "deploy: { restart_policy: { condition: always } } | 'always' is only valid for restart:",
                "deploy: { restart_policy: { condition: any, max_attempts: 3 } } | ",
                "healthcheck: { test: a, disable: true } | not both",
                "networks: [ front ] | 'front' is not defined below 'networks:'",
                "volumes: [ { source: ., target: /a } ] | a volume must have a type",
                "build: { context: ., any: thing } | ",
                "logging: { options: { compress: true } } | put true in quotes"
            })
    void dockerStackDeployIsStrict(String keys, String expected) throws IOException {
        assertRefused(
                Target.SWARM,
                "services: { web: { image: a, " + keys.replace('`', '"').replaceFirst(":$", ": ,") + " } }",
                expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'3.8', start_interval' only from format 3.12 on: remove 'version'",
        "'3.12',",
        "3, ",
        "'', ",
        "2.4, 'accepts the formats 3.0 to 3.13, not ''2.4'': remove ''version'''"
    })
    void keysAreOlderThanTheFormatOfTheFile(String version, String expected) throws IOException {
        assertRefused(
                Target.SWARM,
                "version: '" + version
                        + "'\nservices: { a: { image: a, healthcheck: { test: a, start_interval: 1s } } }",
                expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "mem_limit: 512m, cpus: 1, scale: 2 | ",
                "deploy: { replicas: '3' } | ",
                "deploy: { replicas: 3 }, scale: 2 | must be equal to deploy.replicas",
                "deploy: { replicas: 2 }, container_name: web | does not allow container_name",
                "replicas: 2 | it is read as deploy.replicas",
                "hostname: 5 | put 5 in quotes",
                "command: [ a, 5 ] | put 5 in quotes",
                "ports: [ 80, 443 ], expose: [ 80 ], group_add: [ 5 ] | ",
                "stop_grace_period: 30 | Docker requires a duration with a unit",
                "environment: | add one, or remove the key",
                "command: | ",
                "networks: [ front ] | 'front' is not defined below 'networks:'",
                "network_mode: host, networks: [ default ] | must have network_mode or networks, not both",
                "env_file: nowhere.env | no such file: 'nowhere.env'",
                "deploy: { restart_policy: { condition: any, max_attempts: 3 } } | only with 'condition: on-failure',"
                        + " not with 'any'",
                "deploy: { restart_policy: { max_attempts: 3 } } | ",
                "ports: [ `80:80` ], scale: 2 | only 1 of 2 replicas can start",
                "ports: [ `80-81:80` ], scale: 2 | ",
                "ports: [ `80:80` ], scale: 2, network_mode: host | ",
                "ports: [ `localhost:80:80` ] | must be an IP address, not 'localhost'",
                "pull_policy: sometimes | does not accept 'sometimes' for 'pull_policy'"
            })
    void dockerComposeIsStrict(String keys, String expected) throws IOException {
        assertRefused(
                Target.COMPOSE,
                "services: { web: { image: a, " + keys.replace('`', '"').replaceFirst(":$", ": ,") + " } }",
                expected);
    }

    @ParameterizedTest
    @CsvSource({
        "a, true",
        "localhost:5000/a/b:1, true",
        "Foo/bar, true",
        "ghcr.io/a_b/c-d--e__f.g:v1.2-rc_1, true",
        "A, false",
        "registry.io/A/b, false",
        "a:, false",
        "a___b, false"
    })
    void anImageHasAValidName(String image, boolean valid) throws IOException {
        String text = "services: { web: { image: '" + image + "' } }";
        for (Target target : List.of(Target.COMPOSE, Target.SWARM)) {
            assertThat(errors(target, text).isEmpty()).isEqualTo(valid);
        }
    }

    @Test
    void servicesOfOnePortClashInBothTargets() throws IOException {
        String text = "services: { a: { image: a, ports: ['80:80'] }, b: { image: b, ports: ['80:8080'] } }";
        assertThat(errors(Target.COMPOSE, text))
                .containsExactly("services.b.ports: port 80/tcp of the machine is already used by service 'a';"
                        + " publish another host port, or none");
        assertThat(errors(Target.SWARM, text))
                .containsExactly("services.b.ports: port '80' is already in use by service 'a' as an ingress port;"
                        + " publish another port");
        assertThat(errors(Target.SWARM, text.replace("'80:80'", "'80:80/udp'"))).isEmpty();
    }

    @Test
    void aNameIsCheckedQuicklyHoweverLongItIs() throws IOException {
        String name = "a".repeat(200);
        assertThat(errors(Target.SWARM, "services:\n  " + name + ": { image: a }"))
                .isEmpty();
        assertThat(errors(Target.SWARM, "services:\n  " + name + ".: { image: a }"))
                .singleElement()
                .asString()
                .contains("Swarm needs a name of letters and digits");
    }

    @Test
    void secretsAndConfigsNeedContents() throws IOException {
        for (Target target : List.of(Target.COMPOSE, Target.SWARM)) {
            assertThat(errors(
                            target,
                            "services: { a: { image: a } }\nsecrets: { s: { name: x }, t: { external: true } }"))
                    .containsExactly("secrets.s: 's' must have contents: name a 'file', or write 'external: true'");
        }
    }

    @Test
    void namesWithOddCharactersStayText() throws IOException {
        String odd = "services: { \"<b>%s${X:-y}\\u001b[31m\": { image: a }, ok: { image: a, \"k%n{}<i>\": 1 } }";
        assertThat(errors(Target.SWARM, odd))
                .hasSize(2)
                .anySatisfy(each -> assertThat(each).contains("<b>%s"));
    }

    @Test
    @Tag("simulation")
    void manyServicesAreCheckedQuickly() throws IOException {
        StringBuilder text = new StringBuilder("services:\n");
        IntStream.range(0, 5_000)
                .forEach(i -> text.append("  s")
                        .append(i)
                        .append(": { image: a, ports: ['")
                        .append(10_000 + i)
                        .append(":80'], depends_on: [s0x], deploy: { replicas: 1 } }\n"));
        text.append("  s0x: { image: a, ports: ['10000-60000:80'] }\n");
        assertThat(errors(Target.COMPOSE, text.toString())).isEmpty();
        assertThat(errors(Target.SWARM, text.toString()))
                .singleElement()
                .asString()
                .contains("port '10000'");
    }
}
