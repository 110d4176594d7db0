package dev.drydock.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.transport.TestMessage.Say;
import dev.drydock.live.wire.FrameReader;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.Identity;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.RefusedException;
import dev.drydock.live.wire.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
            
            TcpTransport<TestMessage> transport = nodes.start(1);
            try (Socket first = silent.accept()) {
                FrameReader reader = greet(first, nodes);
                Nodes.await(() -> transport.connected().contains(2));
                // It continues for longer than the time-out for silence, and connects again.
                silent.accept().close();
                transport.send(2, Say.of(1));
                assertThat(next(reader)).isEqualTo(Say.of(1));

                FrameReader better = greetNext(silent, nodes);
                transport.send(2, Say.of(2));
                assertThat(next(better)).isEqualTo(Say.of(2));
                assertThat(transport.counters()).containsEntry("reconnects", 1L);
            }
        }
    }

    /** Accepts connections until one is in use: one may have timed out because this machine was too slow. */
    private static FrameReader greetNext(ServerSocket silent, Nodes nodes) throws MalformedException, RefusedException {
        while (true) {
            try {
                FrameReader reader = greet(silent.accept(), nodes);
                if (reader.read((nanos, bytes) -> {})) {
                    return reader;
                }
            } catch (IOException e) {
                // Try the next one.
            }
        }
    }

    private static FrameReader greet(Socket socket, Nodes nodes) throws IOException, RefusedException {
        socket.setSoTimeout(30_000);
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
