package dev.drydock.sim.registry.etcd;

import dev.drydock.engine.Timer;
import dev.drydock.sim.registry.ensemble.Catalog;
import dev.drydock.sim.registry.ensemble.Change;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Instance;
import dev.drydock.sim.registry.ensemble.Member;
import dev.drydock.sim.registry.ensemble.Registrant;
import java.util.List;

/**
 * The lease of one server, kept alive as the Go client does: it looks twice a second whether a third of the TTL has
 * passed since the last answer. It stays with a member until the connection closes, a renewal times out there, or the
 * TTL has passed without an answer; in the last case it takes the lease for lost and asks for another.
 */
final class KeepAlive implements Registrant {
    private static final long NONE = 0;
    private static final long LOOP_NANOS = 500_000_000;
    private static final long SECOND = 1_000_000_000;

    private final Ensemble ensemble;
    private final List<EtcdNode> nodes;
    private final Instance instance;
    private final long ttlNanos;
    private final long periodNanos;
    /** After which a member gives a request up. */
    private final long requestNanos;

    private final Timer loop;
    private Member target;
    /** Null while it is closed. */
    private Connection connection;

    private long lease;
    private long latest = Catalog.FIRST_SESSION;
    private long sentAt;
    /** When the lease counts as lost. */
    private long deadline;
    /** When the member counts as stuck; -1 while no request is unanswered. */
    private long stuckAt = -1;

    KeepAlive(Ensemble ensemble, List<EtcdNode> nodes, Instance instance) {
        EtcdSpec spec = EtcdSpec.of(instance.of());
        this.ensemble = ensemble;
        this.nodes = nodes;
        this.instance = instance;
        this.ttlNanos = spec.grantedNanos();
        this.periodNanos = (ttlNanos / 3 / LOOP_NANOS + 1) * LOOP_NANOS;
        this.requestNanos = 5 * SECOND + 2 * spec.tickedNanos();
        this.loop = ensemble.timer(instance.life(), this::send);
        this.target = ensemble.anyMember();
    }

    @Override
    public void start(boolean listed) {

        lease = listed ? Catalog.FIRST_SESSION : NONE;
        deadline = ensemble.now() + ttlNanos;
        loop.arm(listed ? ensemble.upTo(periodNanos) : 0);
    }

    private void send() {
        long now = ensemble.now();
        if (now >= deadline) {
            lease = NONE;
            deadline = now + ttlNanos;
            disconnect();
        } else if (stuckAt >= 0 && now >= stuckAt) {
            disconnect();
        }
        Connection over = connected();
        sentAt = now;
        stuckAt = stuckAt < 0 ? now + requestNanos : stuckAt;
        loop.arm(LOOP_NANOS);
        if (lease == NONE) {
            register(over);
        } else {
            long own = lease;
            EtcdNode node = nodes.get(target.index());
            over.toNode(() -> node.renew(instance, own, found -> over.toClient(() -> renewed(own, found))));
        }
    }

    private void register(Connection over) {
        Change put = new Change(Change.Kind.PUT, instance.id(), latest + 1);
        over.toNode(() -> over.member()
                .write(
                        put,
                        () -> over.toClient(() -> {
                            if (lease == NONE && put.session() > latest) {
                                latest = put.session();
                                lease = latest;
                                renewed(lease, true);
                            }
                        })));
    }

    private void renewed(long which, boolean found) {
        if (which != lease) {
            return;
        }
        stuckAt = -1;
        // The client compares its deadlines with the clock once a second.
        deadline = ensemble.now() + ttlNanos + ensemble.upTo(SECOND);
        lease = found ? lease : NONE;
        loop.arm(found ? Math.max(0, sentAt + periodNanos - ensemble.now()) : 0);
    }

    /** Opens a connection if there is none; gRPC passes over members that refuse connections. */
    private Connection connected() {
        if (connection == null) {
            for (int left = nodes.size(); left > 0; left--) {
                target = ensemble.after(target);
                if (target.node().isUp()) {
                    break;
                }
            }
            connection = new Connection(ensemble, ensemble.site(instance.id()), target, this::disconnect);
        }
        return connection;
    }

    private void disconnect() {
        stuckAt = -1;
        if (connection != null) {
            connection.abandon();
            connection = null;
        }
    }

    @Override
    public void stop() {

        loop.cancel();
        disconnect();
        // A registration that is still on its way belongs to the process that has ended.
        latest += lease == NONE ? 1 : 0;
    }

    @Override
    public void leave() {
        if (loop.isArmed()) {
            Connection over = connected();
            Change revoke = new Change(Change.Kind.LEAVE, instance.id(), lease == NONE ? latest + 1 : lease);
            over.toNode(() -> over.member().write(revoke, () -> {}));
        }
        stop();
    }
}
