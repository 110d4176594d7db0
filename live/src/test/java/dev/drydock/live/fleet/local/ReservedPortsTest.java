package dev.drydock.live.fleet.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.plan.Address;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ReservedPortsTest {
    /** Asserts that a port is held, and that nothing listens on it. */
    static void assertHeldAndRefusing(Address at) throws IOException {
        assertThatThrownBy(() -> new Socket(at.host(), at.port()).close()).isInstanceOf(ConnectException.class);
        try (Socket other = new Socket()) {
            other.setReuseAddress(false);
            assertThatThrownBy(() -> other.bind(at.socketAddress())).isInstanceOf(BindException.class);
        }
    }

    private static ServerSocket listen(Address at) throws IOException {
        ServerSocket listener = new ServerSocket();
        listener.setReuseAddress(true);
        listener.bind(at.socketAddress());
        return listener;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPortIsHeldBeforeBetweenAndAfterItsListeners() throws IOException {
        try (ReservedPorts ports = new ReservedPorts()) {
            Address at = ports.next();
            assertHeldAndRefusing(at);
            for (int life = 0; life < 2; life++) {
                try (ServerSocket listener = listen(at);
                        Socket client = new Socket(at.host(), at.port());
                        Socket accepted = listener.accept()) {
                    assertThat(accepted.getPort()).isEqualTo(client.getLocalPort());
                    // A reset leaves no closed connection behind that would occupy the port.
                    client.setSoLinger(true, 0);
                    accepted.setSoLinger(true, 0);
                }
                assertHeldAndRefusing(at);
            }
        }
    }

    /** If the ports were not held, dozens of the 28,000 that Linux chooses from would be given out twice. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theSystemGivesAHeldPortToNoOtherRunListenerOrConnection() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ReservedPorts ours = new ReservedPorts();
                ReservedPorts theirs = new ReservedPorts()) {
            Set<Integer> held = new HashSet<>();
            for (int i = 0; i < 300; i++) {
                held.add(ours.next().port());
                held.add(theirs.next().port());
            }
            assertThat(held).hasSize(600);

            List<Integer> others = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                try (ServerSocket listener = new ServerSocket(0, 1, loopback);
                        Socket client = new Socket(loopback, listener.getLocalPort())) {
                    client.setSoLinger(true, 0);
                    others.add(listener.getLocalPort());
                    others.add(client.getLocalPort());
                }
            }
            assertThat(others).noneMatch(held::contains);
        }
    }

    @Test
    void portsThatCannotBeHeldAreDistinctAndBelowThoseOfOutgoingConnections() throws IOException {
        try (ReservedPorts ports = new ReservedPorts(false)) {
            List<Integer> given = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                given.add(ports.next().port());
            }
            assertThat(given).doesNotHaveDuplicates().allMatch(port -> port > 1_024 && port < 32_768);
        }
    }
}
