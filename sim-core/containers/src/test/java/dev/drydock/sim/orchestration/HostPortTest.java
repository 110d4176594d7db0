package dev.drydock.sim.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.sim.orchestration.HostPort.Protocol;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPortTest {
    private static HostPort port(String text) {
        String[] parts = text.split(" ", -1);
        return new HostPort(
                parts[0].equals("*") ? "" : parts[0], Protocol.valueOf(parts[1]), Integer.parseInt(parts[2]));
    }

    @ParameterizedTest
    @CsvSource({
        "* TCP 53, * TCP 53, true",
        "* TCP 53, * UDP 53, false",
        "* TCP 53, * TCP 54, false",
        "* TCP 80, 127.0.0.1 TCP 80, true",
        "* TCP 80, ::1 TCP 80, true",
        "127.0.0.1 TCP 80, 127.0.0.2 TCP 80, false",
        "127.0.0.1 TCP 80, 127.0.0.1 UDP 80, false",
        "0.0.0.0 UDP 80, 10.0.0.7 UDP 80, true",
        "0.0.0.0 TCP 80, :: TCP 80, false",
        "0.0.0.0 TCP 80, ::1 TCP 80, false",
        ":: TCP 80, ::1 TCP 80, true",
        "* TCP 80, :: TCP 80, true"
    })
    void portsClashWhereAddressProtocolAndNumberMeet(String one, String other, boolean clash) {
        assertThat(port(one).clashesWith(port(other))).isEqualTo(clash);
        assertThat(port(other).clashesWith(port(one))).isEqualTo(clash);
    }

    @Test
    void aPortReadsAsDockerPrintsIt() {
        assertThat(port("* UDP 53")).hasToString("53/udp");
        assertThat(port("127.0.0.1 TCP 80")).hasToString("127.0.0.1:80/tcp");
        assertThat(port("::1 SCTP 80")).hasToString("[::1]:80/sctp");
    }

    @Test
    void theFirstPortThatClashesIsNamed() {
        HostPorts dns = new HostPorts(List.of(port("* UDP 53"), port("* TCP 53"), port("* TCP 53")));
        assertThat(dns.numbers()).containsExactly(53);
        assertThat(dns.all()).hasSize(2);
        assertThat(dns.clashWith(HostPorts.tcp(List.of(80, 53)))).contains(HostPort.tcp(53));
        assertThat(dns.clashWith(new HostPorts(List.of(port("* SCTP 53"))))).isEmpty();
    }

    @Test
    void numbersThatAreNoPortsAreRefused() {
        assertThatThrownBy(() -> HostPort.tcp(0)).hasMessage("a host port must be 1 to 65535, not 0");
        assertThatThrownBy(() -> HostPort.tcp(65_536)).isInstanceOf(IllegalArgumentException.class);
    }
}
