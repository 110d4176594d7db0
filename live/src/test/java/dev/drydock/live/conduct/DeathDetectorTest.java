package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Address;
import dev.drydock.live.service.HangGuard;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeathDetectorTest {
    @Test
    void theEndOfTheOtherSideIsTheMomentOfItsDeath() throws Exception {
        try (ServerSocket process = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DeathDetector line = DeathDetector.to(new Address("127.0.0.1", process.getLocalPort()))) {
            Socket accepted = process.accept();
            long before = System.nanoTime();
            accepted.close();
            HangGuard.await("the death", () -> line.died().isPresent());
            long died = line.died().orElseThrow();

            assertThat(died).isBetween(before, System.nanoTime());
        }
    }

    @Test
    void aProcessThatDoesNotListenTellsNothing() throws Exception {

        try (DeathDetector line = DeathDetector.to(TestPorts.next())) {
            assertThat(line.died()).isEmpty();
        }
    }

    @Test
    @Tag("simulation")
    void aProcessThatLivesOnTellsNothing() throws Exception {
        try (ServerSocket process = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DeathDetector line = DeathDetector.to(new Address("127.0.0.1", process.getLocalPort()))) {
            assertThat(line.died()).isEmpty();
        }
    }
}
