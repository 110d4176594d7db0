package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.SimServers;
import java.util.function.Supplier;

/**
 * Reports what one balancer does to a witness. Its policy reads this context instead of the balancer, so that the
 * witness learns which servers it looked at, whatever the policy.
 */
final class WatchedChoices implements Context {
    private static final double MILLISECOND = 1e6;

    private final Balancer balancer;
    private final SimServers servers;
    private final ServiceWitness witness;
    private final int service;
    private final int number;
    private final Decision decision = new Decision();

    /** Whether the connections gave the reason of the decision, and not the policy. */
    private boolean byConnections;

    WatchedChoices(Balancer balancer, int number, SimServers servers, ServiceWitness witness, int service) {
        this.balancer = balancer;
        this.number = number;
        this.servers = servers;
        this.witness = witness;
        this.service = service;
    }

    void uses(Servers among) {
        witness.uses(now(), service, number, among);
    }

    void arrived(SimRequest request) {
        witness.arrived(now(), service, number, request.number());
    }

    /** Starts a decision; the policy must read the returned context. */
    Context begin() {
        decision.begin();
        byConnections = false;
        return this;
    }

    /** Starts a decision that the balancer's connections have made, for this reason. */
    void beginByConnections(String why) {
        decision.begin();
        decision.explain(why);
        byConnections = true;
    }

    /** Another server than the one that the policy picked gets the request, because a part of it was there already. */
    void replaced() {
        decision.explain("took another one at random, because a part of the request went to the first choice");
    }

    void decided(SimRequest request, int server) {
        decision.choose(server);
        decision.key(request.key());
        if (server < 0 && !byConnections) {
            // A policy's words are about a server that it took.
            decision.explain(null);
        }
        for (int place = 0; place < decision.count(); place++) {
            decision.requests(place, servers.requestsAt(decision.server(place)));
        }
        witness.decided(now(), service, request.number(), decision);
    }

    void sent(SimRequest request, Job job) {
        witness.sent(now(), service, request.number(), job.row);
    }

    /** Returns why attempts go to the server that the policy has just chosen for a connection. */
    String reasonForConnection() {
        String opened = "used the connection that it opened at " + TimeText.seconds(now(), 3);
        return decision.why() == null ? opened : opened + ", when it " + decision.why();
    }

    void connecting(Job job, ServiceWitness.Connecting what, String why) {
        witness.connecting(now(), service, job.row, what, job.server(), why);
    }

    void errand(ServiceWitness.Errand what) {
        witness.errand(now(), service, what);
    }

    void ended(Job job, Ended how) {
        witness.ended(now(), service, job.row, how);
    }

    void over(SimRequest request, Ended how) {
        witness.over(now(), service, request.number(), how);
    }

    @Override
    public long now() {
        return balancer.now();
    }

    @Override
    public Randomness random() {
        return balancer.random();
    }

    @Override
    public int requestsAt(int server) {
        int requests = balancer.requestsAt(server);
        decision.read(server, requests, "requests");
        return requests;
    }

    @Override
    public long workAt(int server) {
        long work = balancer.workAt(server);
        decision.read(server, work / MILLISECOND, "ms of work");
        return work;
    }

    @Override
    public double speedOf(int server) {
        return balancer.speedOf(server);
    }

    @Override
    public void probe(int server) {
        balancer.probe(server);
    }

    @Override
    public boolean isWatched() {
        return true;
    }

    @Override
    public void looksAt(int server, double value, String unit) {
        decision.show(server, value, unit);
    }

    @Override
    public void explain(Supplier<String> sentence) {
        decision.explain(sentence.get());
    }

    @Override
    public void count(String name, long amount) {
        balancer.count(name, amount);
    }
}
