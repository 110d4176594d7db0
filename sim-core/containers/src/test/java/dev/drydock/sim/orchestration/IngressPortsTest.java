package dev.drydock.sim.orchestration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.orchestration.HostPort.Protocol;
import dev.drydock.sim.orchestration.IngressPorts.Conflict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ports that two services of a Swarm can publish at the same time (swarmkit, checkPortConflicts). */
class IngressPortsTest {
    /** Parses text such as {@code ingress TCP 80-90}. */
    private static List<PublishedPort> ports(String text) {
        String[] words = text.split(" ", -1);
        String[] range = words[2].split("-", -1);
        HostPort first = new HostPort("", Protocol.valueOf(words[1]), Integer.parseInt(range[0]));
        return List.of(new PublishedPort(first, Integer.parseInt(range[range.length - 1]), words[0].equals("ingress")));
    }

    @ParameterizedTest
    @CsvSource({
        "ingress TCP 9000, ingress TCP 9000, port '9000' is already in use by service 'a' as an ingress port",
        "ingress TCP 9000, host TCP 9000, port '9000' is already in use by service 'a' as an ingress port",
        "host TCP 9000, ingress TCP 9000, port '9000' is already in use by service 'a' as a host-published port",
        "host TCP 9000, host TCP 9000, ",
        "ingress TCP 9000, ingress UDP 9000, ",
        "ingress TCP 9000, ingress TCP 9001, ",
        "ingress TCP 80-90, ingress TCP 85-95, port '85' is already in use by service 'a' as an ingress port"
    })
    void oneServiceHasEachIngressPort(String one, String other, String expected) {
        IngressPorts ports = new IngressPorts();
        assertThat(ports.claim("a", ports(one))).isEmpty();
        assertThat(ports.claim("b", ports(other)).map(Conflict::explained)).isEqualTo(Optional.ofNullable(expected));
    }
}
