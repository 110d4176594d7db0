package dev.drydock.sim.registry.consul;

import dev.drydock.engine.Timer;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.registry.ensemble.Connection;
import dev.drydock.sim.registry.ensemble.Ensemble;
import dev.drydock.sim.registry.ensemble.LookupFailure;
import dev.drydock.sim.registry.ensemble.Member;
import dev.drydock.sim.registry.ensemble.ServerList;
import java.util.function.Consumer;

/** The requests of agents to Consul's servers, which pass them on to the leader unless a stale answer will do. */
final class ConsulServers {
    /** A request to a node that is frozen or cut off fails when the connection's keep-alive does: 30 s and 10 s. */
    static final long SILENCE_NANOS = 40_000_000_000L;

    /** For {@link #call}: only the leader may answer. */
    static final long NOT_STALE = -1;

    /** A request that waits for a leader looks again after up to this share of the time. */
    private static final int JITTER = 16;

    private final Ensemble ensemble;
    private final long holdNanos;
    private final long heartbeatNanos;
    /** By node: when it last heard a leader; -1 if it has not since it started, and so has no copy to answer from. */
    private final long[] contact;

    private final boolean[] led;
    private final Timer heartbeat;

    ConsulServers(Ensemble ensemble, ConsulSpec.Performance performance) {
        this.ensemble = ensemble;
        this.holdNanos = performance.holdNanos();
        this.heartbeatNanos = performance.multiplier() * 100_000_000L;
        this.contact = new long[ensemble.members().size()];
        this.led = new boolean[contact.length];
        this.heartbeat = ensemble.timer(this::heartbeat);
        heartbeat.arm(heartbeatNanos);
    }

    private void heartbeat() {
        heartbeat.arm(heartbeatNanos);
        ensemble.members().forEach(this::noteContact);
    }

    private void noteContact(Member member) {
        Member leader = member.leader();
        if (!member.node().isUp()) {
            contact[member.index()] = -1;
        } else if (leader != null && leader.leads() && leader.node().isRunning() && ensemble.connects(member, leader)) {
            contact[member.index()] = ensemble.now();
        }
    }

    /** Fails the requests at a leader that has stepped down. */
    void changed(Member member) {
        noteContact(member);
        if (led[member.index()] && !member.leads()) {
            member.closeAll();
        }
        led[member.index()] = member.leads();
    }

    /**
     * Sends a request.
     *
     * @param maxStaleNanos a node answers by itself if it has heard a leader within this time; or {@link #NOT_STALE}
     * @param served runs at the node that answers, with a connection to the client
     * @param failed runs at the client
     */
    Call call(int client, long maxStaleNanos, Consumer<Connection> served, Runnable failed) {
        Call call = new Call(ensemble.site(client), served, failed);
        call.enter(maxStaleNanos);
        return call;
    }

    /** One request. */
    final class Call {
        private final int site;
        private final Consumer<Connection> served;
        private final Runnable failed;
        private Connection connection;
        private boolean over;
        private boolean needsLeader;

        private Call(int site, Consumer<Connection> served, Runnable failed) {
            this.site = site;
            this.served = served;
            this.failed = failed;
        }

        /** Agents learn within seconds which servers are gone, and avoid them. */
        private void enter(long maxStaleNanos) {
            Member chosen = ensemble.anyMember();
            for (int left = contact.length; left > 0 && !chosen.node().isRunning(); left--) {
                chosen = ensemble.after(chosen);
            }
            Member entry = chosen;
            needsLeader = maxStaleNanos == NOT_STALE;
            connection = new Connection(ensemble, site, entry, this::fail);
            connection.toNode(() -> {
                long heard = contact[entry.index()];
                if (heard >= 0 && ensemble.now() - heard <= maxStaleNanos) {
                    serve();
                } else {
                    forward(entry, ensemble.now() + holdNanos);
                }
            });
        }

        private void forward(Member from, long holdUntil) {
            Member leader = from.leader();
            needsLeader = true;
            if (over) {
                return;
            } else if (from.leads()) {
                serve();
            } else if (leader != null) {
                // A leader that has died refuses the connection, and nothing is tried again.
                connection.abandon();
                connection = new Connection(ensemble, site, leader, this::fail);
                from.send(leader, () -> {
                    if (leader.leads()) {
                        serve();
                    } else {
                        connection.close();
                    }
                });
            } else if (ensemble.now() < holdUntil) {
                from.later(1 + ensemble.upTo(holdNanos / JITTER), () -> forward(from, holdUntil));
            } else {
                connection.close();
            }
        }

        private void serve() {
            if (!over) {
                served.accept(connection);
            }
        }

        /** True if the node that has the request would answer a keep-alive. */
        boolean isAlive() {
            Member member = connection.member();
            return member.node().isRunning() && contact[member.index()] >= 0 && !isOrphan(member);
        }

        private boolean isOrphan(Member member) {
            return member.leads()
                    && ensemble.members().stream().anyMatch(other -> other.leads() && other.term() > member.term());
        }

        /**
         * Reports that it has failed, as a look-up for this list.
         *
         * @param rule why a look-up that needed the leader did so
         */
        void report(ServerList list, Term rule, long since) {
            list.failed(new LookupFailure("Consul", needsLeader ? rule : null), connection, since);
        }

        private void fail() {
            end();
            failed.run();
        }

        /** Ends the request at the client. */
        void end() {
            over = true;
            connection.abandon();
        }
    }
}
