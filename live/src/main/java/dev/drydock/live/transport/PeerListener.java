package dev.drydock.live.transport;

import dev.drydock.live.wire.Frames;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.RefusedException;
import dev.drydock.live.wire.Session;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Accepts connections from peers. Until a connection is authenticated, its time and memory are limited, and so is the
 * number of such connections.
 */
final class PeerListener implements AutoCloseable {
    static final int MOST_UNAUTHENTICATED = 32;
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS = 1_000_000;

    private final ServerSocket server;
    private final Handshake handshake;
    private final ConnectionTimeouts watch;
    private final RefusalLog refusalLog;
    private final Arrivals arrivals;
    private final Semaphore unauthenticated = new Semaphore(MOST_UNAUTHENTICATED);
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<IncomingConnection> incoming = ConcurrentHashMap.newKeySet();
    private final Thread accepting = Thread.ofVirtual().name("accept").unstarted(this::accept);
    private volatile boolean closed;

    /** Handles the messages of a peer. */
    @FunctionalInterface
    interface Arrivals {
        Frames.Listener from(int peer);
    }

    PeerListener(
            ServerSocket server,
            Handshake handshake,
            ConnectionTimeouts watch,
            RefusalLog refusalLog,
            Arrivals arrivals) {
        this.server = server;
        this.handshake = handshake;
        this.watch = watch;
        this.refusalLog = refusalLog;
        this.arrivals = arrivals;
    }

    void start() {
        accepting.start();
    }

    private void accept() {
        while (!closed) {
            try {
                Socket socket = server.accept();
                if (unauthenticated.tryAcquire()) {
                    sockets.add(socket);
                    Thread.ofVirtual().name("greet").start(() -> authenticate(socket));
                } else {
                    refusalLog.add("refused " + socket.getRemoteSocketAddress() + ": " + MOST_UNAUTHENTICATED
                            + " other connections are not authenticated yet");
                    Sockets.abort(socket);
                }
            } catch (IOException e) {
                // The connection is closed already, or the port is, or the process has too many open files.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void authenticate(Socket socket) {
        IncomingConnection accepted = null;
        try {
            accepted = accepted(socket);
        } catch (RefusedException e) {
            refusalLog.add(e.getMessage());
        } catch (IOException e) {
            // The connection closed, or timed out, which has been reported.
        } finally {
            unauthenticated.release();
        }
        if (accepted == null || closed) {
            drop(socket);
            return;
        }
        IncomingConnection peer = accepted;
        Thread.ofPlatform().daemon().name("from n" + peer.peer()).start(() -> read(socket, peer));
    }

    private IncomingConnection accepted(Socket socket) throws IOException, RefusedException {
        SocketAddress from = socket.getRemoteSocketAddress();
        int millis = watch.limits.acceptMillis();
        ConnectionTimeouts.Timed timed = watch.add(millis, () -> {
            refusalLog.add("refused " + from + ": it did not authenticate within " + millis + " ms");
            Sockets.close(socket);
        });
        try {
            socket.setTcpNoDelay(true);
            Session session = handshake.accept(from.toString(), socket.getInputStream(), socket.getOutputStream());
            return new IncomingConnection(socket, session, watch);
        } finally {
            watch.forget(timed);
        }
    }

    private void read(Socket socket, IncomingConnection peer) {
        supersede(peer);
        try {
            peer.read(arrivals.from(peer.peer()));
        } catch (MalformedException e) {
            refusalLog.add(
                    "refused n" + peer.peer() + " at " + socket.getRemoteSocketAddress() + ": " + e.getMessage());
        } finally {
            incoming.remove(peer);
            drop(socket);
        }
    }

    /** Replaces older connections of the same peer. The previous one may finish; any before it are closed. */
    private synchronized void supersede(IncomingConnection newest) {
        for (IncomingConnection other : incoming) {
            if (other.peer() == newest.peer() && !other.supersede()) {
                other.close();
            }
        }
        incoming.add(newest);
    }

    private void drop(Socket socket) {
        sockets.remove(socket);
        Sockets.close(socket);
    }

    @Override
    public void close() {
        closed = true;
        Sockets.close(server);
        sockets.forEach(Sockets::close);
        try {
            // The port is free only after accept() has returned.
            accepting.join(CLOSE_PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
