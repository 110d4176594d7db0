package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.balance.ServiceWitness.Connecting;
import dev.drydock.engine.balance.ServiceWitness.Errand;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.cause.Failure;
import dev.drydock.sim.service.cause.Limit;
import dev.drydock.sim.service.connection.Client;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.spec.BalancerSpec;

/** A balancer whose attempts need connections. Checks and probes have their own, which are not modelled. */
final class ConnectedBalancer extends Balancer {
    private final boolean perAttempt;
    private final Client client;

    ConnectedBalancer(Balancers all, int number, Balancer proxy) {
        super(all, number, proxy);
        BalancerSpec spec = all.spec.balancer();
        this.perAttempt = !spec.connections().orElseThrow().choosesPerConnection(spec.policy());
        this.client =
                Client.of(spec, all.endpoints, new Owner(), all.simulation.stream(name(all, number) + "/connections"));
    }

    @Override
    void start() {
        super.start();
        client.start();
    }

    @Override
    protected boolean choosesPerAttempt() {
        return perAttempt;
    }

    @Override
    public void servers(Servers among) {
        super.servers(among);
        client.servers(among);
    }

    @Override
    int choose(SimRequest request) {
        return client.pick(request.number());
    }

    @Override
    protected void send(SimRequest request, Job job) {
        client.send(job);
    }

    @Override
    void arrived(Job job, Ended ended) {
        if (job.request >= 0) {
            client.answered(job);
        }
        super.arrived(job, ended);
    }

    @Override
    int awaited(Job job) {
        return job.server() == LATER ? client.awaitedBy(job) : job.server();
    }

    @Override
    void drop(Job job, Ended as, boolean tell) {
        int awaited = job.server() == LATER ? client.awaitedBy(job) : Policy.NOBODY;
        if (awaited != Policy.NOBODY) {
            blameList(request(job.request), awaited);
        }
        if (!client.withdraw(job)) {
            super.drop(job, as, tell);
            return;
        }
        if (watched != null) {
            watched.ended(job, as);
        }
        all.servers.jobs().close(job);
    }

    /** Returns true if it keeps away from a server because a pause between attempts to connect has grown long. */
    boolean backsOff(int server) {
        return client.backsOff(server);
    }

    /** Does what the connections ask for. */
    private final class Owner implements Client.Owner {
        @Override
        public Roster roster() {
            return ConnectedBalancer.this.roster();
        }

        @Override
        public Policy policy() {
            return ConnectedBalancer.this.policy();
        }

        @Override
        public int choose(int request) {
            return ConnectedBalancer.super.choose(request(request));
        }

        @Override
        public int choose(Request connection) {
            all.reports.information().look();
            return policy().pick(connection, watched == null ? ConnectedBalancer.this : watched.begin());
        }

        @Override
        public boolean isWatched() {
            return watched != null;
        }

        @Override
        public String reason() {
            return watched == null ? null : watched.reasonForConnection();
        }

        @Override
        public void explain(String why) {
            if (watched != null) {
                watched.beginByConnections(why);
            }
        }

        @Override
        public void errand(Errand what) {
            if (watched != null) {
                watched.errand(what);
            }
        }

        @Override
        public Distribution latency(int server) {
            return distances().to(server);
        }

        @Override
        public void transmit(Job job) {
            if (all.endpoints.departs(job)) {
                ConnectedBalancer.super.send(request(job.request), job);
                return;
            }
            if (trace != null) {
                trace.sent(job);
            }
            distances().sent(job.server());
            report(job, Connecting.CROSSED, null);
            job.blame = all.causes.of(Failure.CLOSED_IDLE).number();
            job.spent = 0;
            left(job, Ended.FAILED);
        }

        @Override
        public void waits(Job job) {
            report(job, Connecting.WAITS, null);
        }

        @Override
        public void connected(Job job, int server, String why) {
            direct(job, server);
            report(job, Connecting.SENT, why);
            transmit(job);
        }

        @Override
        public void refused(Job job, int server) {
            String why = job.server() != LATER
                    ? null
                    : server >= 0
                            ? "had no free connection, and tried to open one"
                            : "had no free connection, and found no server for a new one";
            direct(job, server);
            report(job, Connecting.FAILED, why);
            all.diagnosis.stranded(ConnectedBalancer.this, job);
            if (job.server() >= 0) {
                arrived(job, Ended.REJECTED);
            } else {
                unrouted(job);
            }
        }

        @Override
        public void broke(Job job) {
            SimRequest request = request(job.request);
            long handle = job.handle();
            report(job, Connecting.BROKE, null);
            all.diagnosis.gaveUp(request, job, Limit.KEEPALIVE, true);
            if (watched != null) {
                watched.ended(job, Ended.FAILED);
            }
            if (trace != null) {
                trace.ended(job, Ended.FAILED, now());
            }
            job.request = Job.NOBODY;
            answered(request, job, Ended.FAILED, null);
            if (all.servers.jobs().current(handle) != null) {
                all.servers.at(job.server()).cancel(job);
            }
        }
    }
}
