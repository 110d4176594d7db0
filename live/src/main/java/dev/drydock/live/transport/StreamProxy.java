package dev.drydock.live.transport;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StreamLinks;
import dev.drydock.record.LiveRecord.Sampled;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Passes on the TCP connections between one node of a real system and the others, see {@link StreamLinks}.
 *
 * <p>Each node delays and holds the bytes that it sends, no matter who opened the connection. That is needed for etcd,
 * which reads its peers' messages from connections that it has opened itself.
 */
public final class StreamProxy implements AutoCloseable {
    private static final int BACKLOG = 128;

    private final Map<Integer, StreamLink> links = new TreeMap<>();
    private final List<ServerSocket> listeners = new ArrayList<>();

    private StreamProxy() {}

    /**
     * Starts to listen.
     *
     * @param self the number of this node
     * @throws IOException if a port is in use
     */
    public static StreamProxy start(int self, StreamLinks plan) throws IOException {
        StreamProxy proxy = new StreamProxy();
        plan.to().forEach((peer, link) -> proxy.links.put(peer, new StreamLink("n" + self + "->n" + peer, link)));
        try {
            for (int port : plan.ports()) {
                proxy.listen(self, plan, port);
            }
        } catch (IOException e) {
            proxy.close();
            throw e;
        }
        return proxy;
    }

    private void listen(int self, StreamLinks plan, int port) throws IOException {
        String own = plan.hosts().get(self - 1);
        for (Map.Entry<Integer, StreamLink> link : links.entrySet()) {
            Address peer = new Address(plan.hosts().get(link.getKey() - 1), port);
            accept(
                    StreamLinks.announced(link.getKey(), port),
                    caller -> new StreamConnection(link.getValue()).fromProgram(caller, own, peer));
        }
        accept(new Address(own, port), caller -> {
            StreamLink back =
                    links.get(plan.hosts().indexOf(caller.getInetAddress().getHostAddress()) + 1);
            if (back == null) {
                Sockets.abort(caller);
            } else {
                new StreamConnection(back).fromPeer(caller, StreamLinks.announced(self, port));
            }
        });
    }

    private void accept(Address at, Consumer<Socket> handler) throws IOException {
        ServerSocket listener = new ServerSocket();
        listeners.add(listener);
        listener.setReuseAddress(true);
        listener.bind(at.socketAddress(), BACKLOG);
        StreamConnection.start(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket caller = listener.accept();
                    StreamConnection.start(() -> handler.accept(caller));
                } catch (IOException e) {
                    // The listener was closed, or this one caller has gone.
                }
            }
        });
    }

    /** Holds all bytes for these nodes from now on, and releases those for the others. */
    public void cut(Set<Integer> unreachable) {
        links.forEach((peer, link) -> link.cut(unreachable.contains(peer)));
    }

    /** Multiplies the delays of all links by this factor from now on. */
    public void slow(double factor) {
        links.values().forEach(link -> link.slow(factor));
    }

    /** Returns the delays that each link was to add, and those that it added. */
    public List<Sampled> sampled() {
        return links.values().stream().flatMap(link -> link.sampled().stream()).toList();
    }

    /** Leaves all delays so far out of {@link #sampled}. */
    public void forget() {
        links.values().forEach(StreamLink::forget);
    }

    /** Stops listening. Connections end with the programs that have them. */
    @Override
    public void close() {
        listeners.forEach(Sockets::close);
    }
}
