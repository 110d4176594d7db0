package dev.drydock.live.transport;

import dev.drydock.live.plan.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * One connection between a node's program and another node. What the program sends, and its closing, take the {@link
 * StreamLink}; what it receives has already taken the other node's.
 */
final class StreamConnection {
    private static final int PIECE_BYTES = 64 << 10;

    /** Bytes under way beyond which the program has to wait, as it would for a full buffer of its socket. */
    private static final int WINDOW_BYTES = 1 << 20;

    /**
     * A proxy accepts before it knows whether its target does, so it cannot pass on a refusal. ZooKeeper repeats a
     * refused attempt, but gives up on a leader that closes the connection. So the proxy repeats it for this long.
     */
    private static final long RETRY_NANOS = 3_000_000_000L;

    private static final long RETRY_PAUSE_MILLIS = 20;
    private static final int CONNECT_MILLIS = 1_000;

    private final StreamLink link;
    private final BlockingQueue<Piece> underWay = new LinkedBlockingQueue<>();
    private final Semaphore window = new Semaphore(WINDOW_BYTES);
    private volatile boolean programClosed;

    /** Bytes of the program with their times; none if it has closed the connection. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared or shared.
    private record Piece(byte[] bytes, long sent, long due) {}

    StreamConnection(StreamLink link) {
        this.link = link;
    }

    /** Starts a platform thread. The kernel wakes it directly, while a virtual one would need a poller and a carrier. */
    static Thread start(Runnable task) {
        return Thread.ofPlatform().daemon().name("link").start(task);
    }

    /**
     * Passes on a connection that the program has opened, until it ends.
     *
     * @param host of this node, by which the peer recognises it
     */
    void fromProgram(Socket program, String host, Address peer) {
        Thread reader = start(() -> read(program));
        try (program) {
            while (link.isCut()) {
                if (programClosed) {
                    return;
                }
                Thread.sleep(RETRY_PAUSE_MILLIS);
            }
            try (Socket other = connect(host, peer)) {
                pass(program, other);
            }
        } catch (IOException | InterruptedException e) {
            // The program sees its connection end.
        } finally {
            reader.interrupt();
        }
    }

    /** Passes on a connection that another node has opened, until it ends. */
    void fromPeer(Socket peer, Address listener) {
        try (peer;
                Socket program = connect(listener.host(), listener)) {
            Thread reader = start(() -> read(program));
            try {
                pass(program, peer);
            } finally {
                reader.interrupt();
            }
        } catch (IOException | InterruptedException e) {
            // The other node sees its connection end.
        }
    }

    private static Socket connect(String from, Address to) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (true) {
            Socket socket = new Socket();
            try {
                socket.bind(new InetSocketAddress(from, 0));
                socket.connect(to.socketAddress(), CONNECT_MILLIS);
                return socket;
            } catch (IOException e) {
                Sockets.close(socket);
                if (System.nanoTime() - began > RETRY_NANOS) {
                    throw e;
                }
                Thread.sleep(RETRY_PAUSE_MILLIS);
            }
        }
    }

    private void read(Socket program) {
        byte[] buffer = new byte[PIECE_BYTES];
        try {
            InputStream in = program.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                window.acquire(count);
                send(Arrays.copyOf(buffer, count));
            }
        } catch (IOException | InterruptedException e) {
            // The other node sees an end, as if the program had closed the connection.
        }
        programClosed = true;
        send(new byte[0]);
    }

    private void send(byte[] bytes) {
        long now = System.nanoTime();
        underWay.add(new Piece(bytes, now, link.due(now, bytes.length)));
    }

    /** Returns when both sides have closed the connection. */
    private void pass(Socket program, Socket peer) throws IOException, InterruptedException {
        program.setTcpNoDelay(true);
        peer.setTcpNoDelay(true);
        Thread receiver = start(() -> receive(peer, program));
        while (true) {
            Piece piece = underWay.take();
            link.await(piece.sent(), piece.due());
            if (piece.bytes().length == 0) {
                break;
            }
            peer.getOutputStream().write(piece.bytes());
            window.release(piece.bytes().length);
        }
        peer.shutdownOutput();
        receiver.join();
    }

    private static void receive(Socket peer, Socket program) {
        try {
            peer.getInputStream().transferTo(program.getOutputStream());
            program.shutdownOutput();
        } catch (IOException e) {
            // Its reader then ends the connection, once the link lets it.
            Sockets.close(program);
        }
    }
}
