package dev.drydock.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.service.HangGuard;
import dev.drydock.live.transport.TestMessage.Say;
import dev.drydock.live.wire.FrameReader;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.Identity;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.RefusedException;
import dev.drydock.live.wire.Session;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A peer that accepts a connection and then gives no sign of life, like a paused process or one behind a network
 * failure.
 */
class SilentPeerTest {

    @Test
    void aSilentPeersConnectionStaysInUseUntilAnotherComesUp()
            throws IOException, RefusedException, MalformedException {
        try (Nodes nodes = new Nodes(2);
                ServerSocket silent = TcpTransport.listen(nodes.peers.get(2).socketAddress())) {

            silent.setSoTimeout(HangGuard.MILLIS);
            nodes.limits = Nodes.limits(HangGuard.MILLIS, 10);
            TcpTransport<TestMessage> transport = nodes.start(1);
            try (Socket first = silent.accept()) {
                FrameReader reader = greet(first, nodes);
                Nodes.await(() -> transport.connected().contains(2));
                // It continues for longer than the time-out for silence, and connects again.
                silent.accept().close();
                transport.send(2, Say.of(1));
                assertThat(next(reader)).isEqualTo(Say.of(1));

                try (Socket second = silent.accept()) {
                    FrameReader better = greet(second, nodes);
                    Nodes.await(() -> transport.counters().get("reconnects") == 1);
                    transport.send(2, Say.of(2));
                    assertThat(next(better)).isEqualTo(Say.of(2));
                }
            }
        }
    }

    private static FrameReader greet(Socket socket, Nodes nodes) throws IOException, RefusedException {
        socket.setSoTimeout(HangGuard.MILLIS);
        Session session = new Handshake(new Identity(
                        2,
                        nodes.peers.keySet(),
                        new Identity.Language("test", "words", Nodes.CODEC.schema()),
                        Nodes.KEY))
                .accept("n1", socket.getInputStream(), socket.getOutputStream());
        return new FrameReader(socket.getInputStream(), session.incoming());
    }

    /** Returns the next message, skipping empty frames. */
    private static TestMessage next(FrameReader reader) throws IOException, MalformedException {
        List<TestMessage> words = new ArrayList<>();
        while (words.isEmpty() && reader.read((nanos, bytes) -> words.add(Nodes.CODEC.decode(bytes)))) {
            // Until a message arrives.
        }
        return words.get(0);
    }
}
