package dev.drydock.live.transport;

import dev.drydock.live.plan.Address;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.RefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Keeps a connection to one peer: opens it, reads its signs of life, and replaces it when it breaks. While a peer is
 * silent, its connection stays in use and another one is tried in parallel: a paused process will continue to read from
 * the first, whereas after a network failure only a new one works immediately.
 */
final class Dialer {
    private static final int MOST_SILENCES = 6;
    private static final int FIRST_PAUSE_MILLIS = 5;
    private static final int LAST_PAUSE_MILLIS = 200;
    private static final int REFUSED_PAUSE_MILLIS = 1_000;

    private final int peer;
    private final Address address;
    private final Handshake handshake;
    private final ConnectionTimeouts watch;
    private final RefusalLog refusalLog;
    private final SplittableRandom random;
    private int pauseMillis = FIRST_PAUSE_MILLIS;

    /**
     * Creates a dialer for one peer.
     *
     * @param watch ends handshakes that take too long
     */
    Dialer(int peer, Address address, Handshake handshake, ConnectionTimeouts watch, RefusalLog refusalLog, long seed) {
        this.peer = peer;
        this.address = address;
        this.handshake = handshake;
        this.watch = watch;
        this.refusalLog = refusalLog;
        this.random = new SplittableRandom(seed);
    }

    /**
     * Keeps a connection until the thread is interrupted. Passes on each new connection, and null when there is none.
     */
    void keep(Consumer<OutgoingConnection> slot) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                OutgoingConnection outgoing = connect();
                while (outgoing != null) {
                    slot.accept(outgoing);
                    pauseMillis = FIRST_PAUSE_MILLIS;
                    OutgoingConnection next = listen(outgoing);
                    outgoing.abort();
                    outgoing = next;
                }
                slot.accept(null);
                Thread.sleep(1 + random.nextInt(pauseMillis));
                pauseMillis = Math.min(2 * pauseMillis, LAST_PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads signs of life until the connection breaks, or a new one should replace it; returns that one or null. */
    private OutgoingConnection listen(OutgoingConnection outgoing) throws InterruptedException {
        int silences = 0;
        try {
            while (true) {
                try {
                    if (!outgoing.listen()) {
                        return null;
                    }
                    silences = 0;
                } catch (SocketTimeoutException e) {
                    silences++;
                    OutgoingConnection another = silences > MOST_SILENCES ? connect() : null;
                    if (another != null && !outgoing.hasInput()) {
                        return another;
                    }
                    if (another != null) {
                        another.abort();
                    }
                }
            }
        } catch (MalformedException e) {
            refusalLog.add("refused n" + peer + " at " + address + ": " + e.getMessage());
            return null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Opens a connection; returns null if that fails at the moment. */
    private OutgoingConnection connect() throws InterruptedException {
        TimeLimits limits = watch.limits;
        Socket socket = new Socket();
        ConnectionTimeouts.Timed timed =
                watch.add(limits.connectMillis() + limits.dialMillis(), () -> Sockets.abort(socket));
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address.socketAddress(), limits.connectMillis());
            if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
                // Nothing listens there, and the system chose that very port as the local one.
                throw new ConnectException("connected to itself");
            }
            socket.setSoTimeout(limits.dialMillis());
            OutgoingConnection outgoing = new OutgoingConnection(
                    socket, handshake.dial(peer, socket.getInputStream(), socket.getOutputStream()));
            socket.setSoTimeout(limits.listenMillis());
            return outgoing;
        } catch (RefusedException e) {
            refusalLog.add(e.getMessage());
            Sockets.abort(socket);
            Thread.sleep(REFUSED_PAUSE_MILLIS);
            return null;
        } catch (IOException e) {
            Sockets.abort(socket);
            return null;
        } finally {
            watch.forget(timed);
        }
    }
}
