package dev.drydock.sim.registry.consul;

import dev.drydock.engine.Timer;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Listing;
import dev.drydock.sim.registry.ensemble.ServerList;

/**
 * The blocking queries of one balancer for the passing instances. Each returns when the list is newer than the index
 * that the balancer has, or after its wait; then the next is sent.
 */
final class BlockingQuery {
    private static final String RETURNED = "consul.queries.returned";
    private static final int JITTER = 16;

    private final Ensemble ensemble;
    private final ConsulServers servers;
    private final ServerList list;
    private final ConsulSpec spec;
    private final int client;
    private final Timer retry;
    private final Timer keepAlive;
    /** Runs at the node; the client's next query starts it again. */
    private final Timer waited;

    private ConsulServers.Call call;
    /** Null until a node has the query. */
    private Connection blocked;

    BlockingQuery(Ensemble ensemble, ConsulServers servers, ServerList list, int client) {
        this.ensemble = ensemble;
        this.servers = servers;
        this.list = list;
        this.spec = ConsulSpec.of(list.of());
        this.client = client;
        this.retry = ensemble.timer(this::ask);
        this.keepAlive = ensemble.timer(this::keepAlive);
        this.waited = ensemble.timer(() -> {
            Connection over = blocked;
            over.member().handle(() -> answer(over));
        });
    }

    /** Sends a query. */
    void ask() {
        keepAlive.arm(1 + ensemble.upTo(ConsulServers.SILENCE_NANOS / 2) + ConsulServers.SILENCE_NANOS / 2);
        call = servers.call(client, spec.stale() ? Long.MAX_VALUE : ConsulServers.NOT_STALE, this::block, this::failed);
    }

    private void block(Connection over) {
        long wait = spec.grantedWaitNanos();
        blocked = over;
        waited.arm(wait + ensemble.upTo(wait / JITTER));
        over.watch(list.service(), list.revision(), () -> answer(over));
    }

    private void answer(Connection over) {
        Listing listing = over.member().copy().listing(list.service());
        over.toClient(() -> {
            end();
            ensemble.count(RETURNED);
            // A node that lags answers with a lower index, and the client starts again from that.
            list.replace(listing);
            ask();
        });
    }

    private void keepAlive() {
        if (blocked != null && call.isAlive()) {
            keepAlive.arm(ConsulServers.SILENCE_NANOS);
        } else {
            failed();
        }
    }

    private void failed() {
        if (spec.stale()) {
            call.report(list, RegistryKind.NO_COPY.of(), ensemble.now());
        } else {
            call.report(list, RegistryKind.ONLY_LEADER.of("stale"), ensemble.now());
        }
        end();
        retry.arm(spec.retryNanos());
    }

    private void end() {
        call.end();
        blocked = null;
        waited.cancel();
        keepAlive.cancel();
    }
}
