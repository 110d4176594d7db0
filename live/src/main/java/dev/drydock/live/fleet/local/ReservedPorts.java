package dev.drydock.live.fleet.local;

import dev.drydock.live.plan.Address;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves ports on 127.0.0.1 for processes whose addresses must be known before they start. Thread-safe.
 *
 * <p>Each port is held by a socket that is bound with {@code SO_REUSEADDR} and never listens. Linux gives such a port
 * to no outgoing connection and to no program that asks for any free port, but lets one listener with {@code
 * SO_REUSEADDR} bind it by number. While there is no listener, connections are refused. So a process can be killed and
 * started again without losing its port.
 *
 * <p>Other systems do not let a listener share a port in this way. There a port is only known to be free when it is
 * returned, and is chosen below the range from which systems assign ports to outgoing connections.
 */
public final class ReservedPorts implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int LOWEST = 12_000;
    private static final int END = 32_000;
    private static final int TRIES = 1_000;

    /** Ports that were returned without being held. */
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private final boolean holds;
    private final List<Socket> held = new ArrayList<>();

    /** Creates an empty set of reservations. */
    public ReservedPorts() {
        this(canHold());
    }

    ReservedPorts(boolean holds) {
        this.holds = holds;
    }

    /** Returns true if this system lets a listener bind a port that is held. */
    static boolean canHold() {
        try (Socket holder = hold();
                ServerSocket listener = new ServerSocket()) {
            listener.setReuseAddress(true);
            listener.bind(holder.getLocalSocketAddress());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Reserves another port until {@link #close}.
     *
     * @throws IOException when no port is free
     */
    public synchronized Address next() throws IOException {
        if (!holds) {
            return new Address(HOST, freePort());
        }
        held.add(hold());
        return new Address(HOST, held.getLast().getLocalPort());
    }

    private static Socket hold() throws IOException {
        Socket socket = new Socket();
        try {
            socket.setReuseAddress(true);
            socket.bind(loopback(0));
            return socket;
        } catch (IOException e) {
            release(socket);
            throw e;
        }
    }

    private static InetSocketAddress loopback(int port) throws IOException {
        return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port);
    }

    private static int freePort() throws IOException {
        for (int i = 0; i < TRIES; i++) {
            int port = ThreadLocalRandom.current().nextInt(LOWEST, END);
            if (!GIVEN.add(port)) {
                continue;
            }
            try (ServerSocket socket = new ServerSocket()) {
                socket.bind(loopback(port));
                return port;
            } catch (BindException e) {
                // In use by another program.
            }
        }
        throw new IOException("no port between " + LOWEST + " and " + END + " is free");
    }

    /** Releases all ports. Listeners on them are not affected. */
    @Override
    public synchronized void close() {
        held.forEach(ReservedPorts::release);
        held.clear();
    }

    private static void release(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The port is released at the latest when this program ends.
        }
    }
}
