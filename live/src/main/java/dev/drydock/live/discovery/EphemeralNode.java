package dev.drydock.live.discovery;

import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.live.system.ZooKeeperSession;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * A server's ephemeral node in ZooKeeper. When the session has expired, it opens another and registers again, as Curator
 * does. Nodes have sequence numbers, so that the node of a crashed process does not keep its successor out.
 */
final class EphemeralNode implements Entry {
    private final ZooKeeperSession session;
    private final ServerPart server;
    private final long phaseNanos;
    private boolean created;

    /** When the request is due that sets the phase of the pings, which start again after each request. */
    private OptionalLong touchAt = OptionalLong.empty();

    EphemeralNode(ZooKeeperSession session, ZooKeeperPlan plan, ServerPart server, RandomGenerator random) {
        this.session = session;
        this.server = server;
        long timeoutMillis = Math.clamp(plan.sessionMillis(), plan.minSessionMillis(), plan.maxSessionMillis());
        this.phaseNanos = random.nextLong(timeoutMillis * 1_000_000 / 3);
    }

    @Override
    public long keep(boolean steady) throws IOException {
        if (session.open() || !created) {
            created = false;
            session.create(session.service(server.service()) + "/" + server.name() + "_", "EPHEMERAL_SEQUENTIAL");
            created = true;
            touchAt = steady ? OptionalLong.of(System.nanoTime() + phaseNanos) : OptionalLong.empty();
        }
        if (touchAt.isPresent()) {
            long left = touchAt.getAsLong() - System.nanoTime();
            if (left > 0) {
                return left;
            }
            touchAt = OptionalLong.empty();
            var unused = session.exists("/");
        }
        return ClientLoop.UNTIL_WOKEN;
    }

    @Override
    public void leave() throws IOException {
        session.close();
    }
}
