package dev.drydock.manifest.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Finding;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.Imported;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.sim.orchestration.PublishedPort;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host ports of a service; the expected ones are printed by docker compose config. */
class PortsTest {
    @TempDir
    private Path folder;

    private Imported read(String ports) throws IOException {
        Path file = Files.writeString(
                folder.resolve("compose.yaml"), "services: { web: { image: x, ports: [ " + ports + " ] } }");
        return ComposeFiles.read(List.of(file), ImportOptions.DEFAULT, ScenarioFiles.AS_NAMED);
    }

    private static WorkloadSpec web(Imported imported) {
        assertThat(imported.findings()).isEmpty();
        return imported.workloads().get(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            value = {
                "'80' = ",
                "'8080:80' = 8080/tcp",
                "'8080:80/UDP' = 8080/udp",
                "'127.0.0.1:8080:80/udp' = 127.0.0.1:8080/udp",
                "'[::1]:8080:80' = [::1]:8080/tcp",
                "'::1:8080:80' = [::1]:8080/tcp",
                "'127.0.0.1::80' = ",
                "'0:80' = ",
                "'8080-8082:80' = 8080-8082/tcp",
                "'8080-8081:80-81' = 8080/tcp 8081/tcp",
                "'80:80', '80:80' = 80/tcp",
                "{ target: 80, published: 8080 } = 8080/tcp",
                "{ target: 53, published: '53', protocol: udp, host_ip: 10.0.0.7 } = 10.0.0.7:53/udp",
                "{ target: 80, published: 8080-8090, mode: host } = 8080-8090/tcp",
                "{ target: 80 } = "
            },
            quoteCharacter = '"')
    void aPortIsPublishedWithAddressAndProtocol(String port, String expected) throws IOException {
        assertThat(web(read(port)).published())
                .extracting(PublishedPort::toString)
                .containsExactlyElementsOf(expected == null ? List.of() : List.of(expected.split(" ", -1)));
    }

    @Test
    void onlyPortsInHostModeTakeAPlaceOnSwarmsMachines() throws IOException {
        SwarmTerms terms = web(read(
                        "'80:80', { target: 53, published: 53, protocol: udp, mode: host }, { target: 53, published:"
                                + " 53, mode: host }"))
                .swarm()
                .orElseThrow();
        assertThat(terms.ports()).hasToString("53/tcp, 53/udp");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            value = {
                "'80:80/foo' = ERROR the protocol of a port must be tcp, udp or sctp, not 'foo'",
                "'localhost:80:80' = WARNING the address of a published port must be an IP address, not 'localhost'",
                "'8080-8082:80-81' = ERROR the ranges of ports in '8080-8082:80-81' must have the same length",
                "'70000:80' = ERROR ports must be numbers up to 65535, or ranges of them, not '70000'"
            },
            quoteCharacter = '"')
    void aPortThatCannotBeIsNamed(String port, String expected) throws IOException {
        assertThat(read(port).findings())
                .extracting(each -> each.kind() + " " + each.text())
                .containsExactly(expected);
    }

    @Test
    void aProjectWithFarTooManyPortsIsRefusedQuickly() throws IOException {
        Imported imported = read(String.join(
                ", ",
                IntStream.range(0, 2_000)
                        .mapToObj(i -> "'10.0.0." + i % 250 + ":1-65535:1-65535/tcp'")
                        .toList()));
        assertThat(imported.findings())
                .extracting(Finding::text)
                .containsExactly("a project can have at most 500000 ports");
    }
}
