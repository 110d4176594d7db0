package dev.drydock.live.transport;

import dev.drydock.live.wire.FrameReader;
import dev.drydock.live.wire.FrameWriter;
import dev.drydock.live.wire.Frames;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.Session;
import java.io.IOException;
import java.net.Socket;

/** An authenticated connection from a peer. */
final class IncomingConnection {
    private static final long KEEP_ALIVE_MILLIS = 400;

    private final Socket socket;
    private final int peer;
    private final FrameReader reader;
    private final FrameWriter writer;
    private final ConnectionTimeouts watch;
    private volatile boolean superseded;

    /**
     * Creates a connection after the handshake.
     *
     * @param watch ends it when the peer is silent for too long
     */
    IncomingConnection(Socket socket, Session session, ConnectionTimeouts watch) throws IOException {
        this.socket = socket;
        this.peer = session.peer();
        this.reader = new FrameReader(socket.getInputStream(), session.incoming());
        this.writer = new FrameWriter(socket.getOutputStream(), session.outgoing());
        this.watch = watch;
    }

    int peer() {
        return peer;
    }

    /**
     * Passes on every message until the connection ends.
     *
     * @throws MalformedException when something other than a valid frame of this peer arrives
     */
    void read(Frames.Listener listener) throws MalformedException {
        Thread signs = Thread.ofVirtual().name("signs to n" + peer).start(this::sendKeepAlives);
        ConnectionTimeouts.Timed timed = watch.add(watch.limits.silentMillis(), () -> Sockets.close(socket));
        try {
            while (reader.read(listener)) {
                timed.extend(superseded ? watch.limits.supersededMillis() : watch.limits.silentMillis());
            }
        } catch (IOException e) {
            // The connection broke; the peer will reconnect.
        } finally {
            watch.forget(timed);
            signs.interrupt();
            Sockets.close(socket);
        }
    }

    /** Sends a sign of life periodically. */
    private void sendKeepAlives() {
        try {
            while (true) {
                Thread.sleep(KEEP_ALIVE_MILLIS);
                writer.seal();
                writer.send();
            }
        } catch (InterruptedException | IOException e) {
            // The connection has ended.
        }
    }

    /**
     * Marks this connection as replaced by a newer one. Messages in transit may still arrive. Returns false if it was
     * already marked.
     */
    boolean supersede() {
        boolean first = !superseded;
        superseded = true;
        return first;
    }

    void close() {
        Sockets.close(socket);
    }
}
