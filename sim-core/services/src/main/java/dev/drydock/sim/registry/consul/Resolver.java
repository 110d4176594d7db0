package dev.drydock.sim.registry.consul;

import dev.drydock.engine.Timer;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.Listing;
import dev.drydock.sim.registry.ensemble.ServerList;

/**
 * DNS for the balancers of one service. Each asks periodically; a resolver that they share caches Consul's answer for
 * its TTL, so the two times add up. A balancer that gets no answer keeps its list.
 */
final class Resolver {
    /** After which a balancer gives a query up, as with the default of {@code resolv.conf}. */
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final Ensemble ensemble;
    private final ConsulServers servers;
    private final ConsulSpec spec;
    private final int service;
    private final int client;
    /** Null until the first answer. */
    private Listing cached;

    private long expires;

    /** Creates the resolver of the service of this list. */
    Resolver(Ensemble ensemble, ConsulServers servers, ServerList first, int client) {
        this.ensemble = ensemble;
        this.servers = servers;
        this.spec = ConsulSpec.of(first.of());
        this.service = first.service();
        this.client = client;
        this.expires = ensemble.upTo(spec.dns().grantedTtlNanos());
    }

    /** Starts the lookups of a balancer. */
    void serve(ServerList list) {
        new Lookups(list).next.arm(ensemble.upTo(spec.refreshNanos()));
    }

    private final class Lookups {
        private final ServerList list;
        private final Timer next = ensemble.timer(this::lookUp);
        /** Null while no query is under way. */
        private ConsulServers.Call call;

        private long askedAt;

        Lookups(ServerList list) {
            this.list = list;
        }

        private void lookUp() {
            next.arm(spec.refreshNanos());
            if (call != null && ensemble.now() >= expires && ensemble.now() - askedAt >= TIMEOUT_NANOS) {
                failed();
            }
            if (ensemble.now() < expires) {
                list.asked(ensemble.now());
                // Without an answer of its own, the cache has the one from before the trial, as the balancer has.
                if (cached != null) {
                    list.replace(cached);
                }
            } else if (call == null) {
                list.asked(ensemble.now());
                askedAt = ensemble.now();
                long maxStale = spec.dns().stale() ? spec.dns().maxStaleNanos() : ConsulServers.NOT_STALE;
                call = servers.call(client, maxStale, this::answer, this::failed);
            }
        }

        private void answer(Connection over) {
            Listing listing = over.member().copy().listing(service);
            over.toClient(() -> {
                end();
                cached = listing;
                expires = ensemble.now() + spec.dns().grantedTtlNanos();
                list.replace(listing);
            });
        }

        private void failed() {
            if (spec.dns().stale()) {
                call.report(list, RegistryKind.OLD_COPY.of(), askedAt);
            } else {
                call.report(list, RegistryKind.ONLY_LEADER.of("allow_stale"), askedAt);
            }
            end();
        }

        private void end() {
            if (call != null) {
                call.end();
                call = null;
            }
        }
    }
}
