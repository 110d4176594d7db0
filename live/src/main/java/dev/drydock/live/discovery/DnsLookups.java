package dev.drydock.live.discovery;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ConsulPlan;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Asks the local Consul agent for the SRV records of a service periodically, through a cache that keeps each answer for
 * its TTL. Before the run begins it asks often and keeps nothing; then both periods get a random phase.
 */
final class DnsLookups implements Listing {
    private static final long BEFORE_RUN_NANOS = 200_000_000;

    /** The default of {@code resolv.conf}. */
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Address agent;
    private final String name;
    private final long refreshNanos;
    private final long ttlNanos;
    private final RandomGenerator random;
    private volatile boolean begun;
    private boolean periodic;
    private long due;
    private long expires;

    DnsLookups(Address agent, ConsulPlan plan, String service, RandomGenerator random) {
        this.agent = agent;
        this.name = service + ".service.consul";
        this.refreshNanos = plan.reading().refreshNanos();
        this.ttlNanos = plan.dns().ttlNanos();
        this.random = random;
    }

    @Override
    public void begin() {
        begun = true;
    }

    @Override
    public long read(Consumer<Collection<String>> listed) throws IOException {
        long now = System.nanoTime();
        if (!begun) {
            listed.accept(ask());
        } else if (!periodic) {
            periodic = true;
            due = now + random.nextLong(refreshNanos);
            expires = now + random.nextLong(ttlNanos + 1);
        } else {
            due += ((now - due) / refreshNanos + 1) * refreshNanos;
            if (now - expires >= 0) {
                listed.accept(ask());
                expires = System.nanoTime() + ttlNanos;
            }
        }
        return retryNanos();
    }

    /** Over TCP, because an answer over UDP has only some of the servers. */
    private List<String> ask() throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(agent.socketAddress(), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            byte[] query = SrvMessages.query(name);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Short.BYTES + query.length)
                            .putShort((short) query.length)
                            .put(query)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return SrvMessages.hosts(in.readNBytes(in.readUnsignedShort()));
        }
    }

    @Override
    public long retryNanos() {
        return periodic ? due - System.nanoTime() : BEFORE_RUN_NANOS;
    }
}
