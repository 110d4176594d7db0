package dev.drydock.sim.registry.etcd;

import dev.drydock.engine.Timer;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Listing;
import dev.drydock.sim.registry.ensemble.LookupFailure;
import dev.drydock.sim.registry.ensemble.Member;
import dev.drydock.sim.registry.ensemble.ServerList;
import java.util.List;

/**
 * The watch of one balancer. A member sends every change after the balancer's revision, so nothing is missed when the
 * watch moves to another member, and a member that lags sends nothing. One without a leader is silent.
 */
final class PrefixWatch {
    private static final long RETRY_NANOS = 100_000_000;

    private final Ensemble ensemble;
    private final List<EtcdNode> nodes;
    private final ServerList list;
    private final int balancer;
    private final EtcdSpec spec;
    private final Timer retry;
    private final Timer ping;
    private Member target;
    private boolean closed;
    private boolean streamed;
    /** Null before the first watch. */
    private Connection connection;

    PrefixWatch(Ensemble ensemble, List<EtcdNode> nodes, ServerList list, int balancer) {
        this.ensemble = ensemble;
        this.nodes = nodes;
        this.list = list;
        this.balancer = balancer;
        this.spec = EtcdSpec.of(list.of());
        this.ping = ensemble.timer(this::ping);
        this.retry = ensemble.timer(this::reopen);
        this.target = ensemble.anyMember();
    }

    private void reopen() {
        if (!closed) {
            failed();
        }
        open();
    }

    private void failed() {
        // A watch that is turned away by the running members also tries those that are down.
        boolean needsLeader = spec.requireLeader() && (target.node().isRunning() || !streamed);
        Term rule = needsLeader ? RegistryKind.REQUIRE_LEADER.of() : null;
        list.failed(new LookupFailure("etcd", rule), connection, ensemble.now());
    }

    /** Watches the next member. */
    void open() {
        if (connection != null) {
            connection.abandon();
        }
        closed = false;
        streamed = false;
        target = ensemble.after(target);
        EtcdNode node = nodes.get(target.index());
        Connection over = new Connection(ensemble, ensemble.site(balancer), target, () -> {
            closed = true;
            failed();
            ping.cancel();
            retry.arm(RETRY_NANOS);
        });
        connection = over;
        long from = list.revision();
        over.toNode(() -> {
            if (!spec.requireLeader() || node.acceptsWatch(balancer, over)) {
                streamed = true;
                stream(over, from);
            }
        });
        spec.pingNanos().ifPresent(every -> ping.arm(ensemble.upTo(every)));
    }

    private void ping() {
        Connection over = connection;
        retry.arm(spec.keepAliveTimeoutNanos());
        over.toNode(() -> over.toClient(() -> {
            retry.cancel();
            ping.arm(spec.pingNanos().orElseThrow());
        }));
    }

    private void stream(Connection over, long revision) {
        over.watch(list.service(), revision, () -> {
            Listing listing = over.member().copy().listing(list.service());
            over.toClient(() -> list.advance(listing));
            stream(over, listing.revision());
        });
    }
}
