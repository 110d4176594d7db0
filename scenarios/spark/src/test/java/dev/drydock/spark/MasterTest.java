package dev.drydock.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MasterTest {
    @Test
    void aMasterThatRefusesConnectionsIsNamed() throws IOException {
        String url = "spark://127.0.0.1:" + TestPorts.next().port();

        assertThatThrownBy(new Master(url)::checkReachable)
                .isInstanceOf(EnvironmentException.class)
                .hasMessageStartingWith("cannot reach Spark's master at " + url);
    }

    @Test
    void oneOfSeveralMastersIsEnough() throws IOException {
        try (ServerSocket standby = new ServerSocket(0, 1, InetAddress.getAllByName("127.0.0.1")[0])) {
            new Master("spark://127.0.0.1:" + TestPorts.next().port() + ",127.0.0.1:" + standby.getLocalPort())
                    .checkReachable();
        }
    }

    @Test
    void aStandaloneMasterNeedsItsPort() {
        assertThatThrownBy(new Master("spark://127.0.0.1")::isOnLoopback)
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("--master must be spark://HOST:7077");
    }

    /** This only parses the addresses. */
    @Test
    void onlyMastersOnThisMachineAreOnLoopback() {
        assertThat(Stream.of("local[*]", "spark://127.0.0.1:1", "spark://127.0.0.1:1,198.18.0.1:1", "yarn")
                        .map(url -> new Master(url).isOnLoopback()))
                .containsExactly(true, true, false, false);
    }
}
