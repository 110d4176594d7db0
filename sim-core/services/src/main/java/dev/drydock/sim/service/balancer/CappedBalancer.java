package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.ServiceWitness.Connecting;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.Entity;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A balancer with a limit on its attempts at each server (HAProxy 2.6.0, {@code assign_server_and_queue} in {@code
 * backend.c}). It passes over full servers. If all are full, attempts wait in one queue, and each server that finishes one takes
 * the oldest. An attempt that is tied to its server, by a key or a subset, waits in a queue of that server instead.
 */
final class CappedBalancer extends Balancer {
    private static final int PULL = 0;
    private static final int EXPIRE = 1;

    /** Number of times that the policy is asked for another server, as in nginx. */
    private static final int REPEATS = 20;

    private final MaxconnSpec spec;
    private final int maxconn;
    private final boolean tied;
    private final boolean passesOver;
    private final Events events;
    private final Elsewhere elsewhere = new Elsewhere();

    /** The common queue, followed by that of each server. */
    private final List<ArrayDeque<Job>> queues = new ArrayList<>();

    /** By server: the number of attempts under way. */
    private int[] served = {};

    /** How far the oldest server is in its slow start. */
    private double warmest = 1;

    /** The server for which the attempt that was picked last must wait; negative for any. */
    private int wanted;

    CappedBalancer(Balancers all, int number) {
        super(all, number, null);
        PolicySpec<?> policy = all.spec.balancer().policy();
        boolean byKey = policy.weights() == Policy.Weights.CONFIGURED;
        this.spec = all.spec.balancer().slots();
        this.maxconn = spec.maxconn().orElseThrow();
        this.tied = byKey || policy.provider().takesSubset();
        this.passesOver = byKey ? !spec.keepsAffinity() : policy.provider().passesOverFullServers();
        this.events = new Events();
    }

    private ArrayDeque<Job> queue(int server) {
        return queues.get(server + 1);
    }

    @Override
    public void servers(Servers among) {
        super.servers(among);
        served = Arrays.copyOf(served, Math.max(served.length, among.limit()));
        while (queues.size() <= served.length) {
            queues.add(new ArrayDeque<>(0));
        }
        warmest = 0;
        for (int i = 0; i < among.count(); i++) {
            warmest = Math.max(warmest, warmth(among.at(i)));
        }
        for (int server = 0; server < served.length; server++) {
            pullSoon(server);
        }
    }

    private double warmth(int server) {
        return servers().weight(server) / servers().server(server).fullWeight();
    }

    /** The limit grows during a slow start ({@code srv_dynamic_maxconn}), but not during a cold start of all servers together. */
    private boolean hasRoom(int server) {
        return served[server] < Math.max(1, (int) (maxconn * (warmth(server) / warmest)));
    }

    private boolean isFree(int server) {
        return hasRoom(server) && queue(server).isEmpty();
    }

    @Override
    int choose(SimRequest request) {
        wanted = Policy.NOBODY;
        if (!passesOver || queue(Policy.NOBODY).isEmpty() || servers().isEmpty()) {
            int server = super.choose(request);
            if (server == Policy.NOBODY || isFree(server)) {
                return server;
            }
            int other = passesOver ? another(request, server) : Policy.NOBODY;
            if (other != Policy.NOBODY) {
                explain("took a server with room, because its first choice was at maxconn");
                return other;
            }
            wanted = tied ? server : Policy.NOBODY;
        }
        explain("held it back because of maxconn");
        return LATER;
    }

    private void explain(String why) {
        if (watched != null) {
            watched.beginByConnections(why);
        }
    }

    private int another(SimRequest request, int full) {
        int best = Policy.NOBODY;
        for (int i = 0; i < servers().count(); i++) {
            int server = servers().at(i);
            if (isFree(server) && (best < 0 || load(request, server) < load(request, best))) {
                best = server;
            }
        }
        elsewhere.request = request;
        elsewhere.full = full;
        for (int repeat = 0; best >= 0 && repeat < REPEATS; repeat++) {
            int server = policy().pick(elsewhere, this);
            if (server >= 0 && isFree(server) && (!request.avoids(server) || request.avoids(best))) {
                return server;
            }
        }
        return tied ? Policy.NOBODY : best;
    }

    private double load(Request request, int server) {
        return request.avoids(server)
                ? Double.MAX_VALUE
                : (served[server] + 1) / servers().weight(server);
    }

    @Override
    protected void send(SimRequest request, Job job) {
        all.held.begin(job, wanted);
        if (job.server() != LATER) {
            transmit(job);
            return;
        }
        queue(wanted).addLast(job);
        report(job, Connecting.WAITS, null);
        if (spec.queueTimeoutNanos().isPresent()) {
            all.simulation.schedule(events, spec.queueTimeoutNanos().get(), EXPIRE, job.handle());
        }
    }

    private void transmit(Job job) {
        served[job.server()]++;
        super.send(request(job.request), job);
    }

    @Override
    void arrived(Job job, Ended ended) {
        if (job.request >= 0) {
            release(job.server());
        }
        super.arrived(job, ended);
    }

    /** An attempt that is given up frees its place, even if its server goes on with it. */
    @Override
    void drop(Job job, Ended as, boolean tell) {
        if (job.server() == LATER) {
            dismiss(job);
        } else if (job.server() >= 0) {
            release(job.server());
        }
        super.drop(job, as, tell);
    }

    private void dismiss(Job job) {
        queue(all.held.awaited(job)).remove(job);
        job.identify(job.number(), Policy.NOBODY, job.sentAt());
    }

    @Override
    int awaited(Job job) {
        return all.held.awaited(job);
    }

    private void release(int server) {
        served[server]--;
        pullSoon(server);
    }

    /** Waits for an event, because the caller must not hear of other requests in the middle of a step. */
    private void pullSoon(int server) {
        if (!queue(tied ? server : Policy.NOBODY).isEmpty()) {
            all.simulation.schedule(events, 0, PULL, server);
        }
    }

    private void pull(int server) {
        ArrayDeque<Job> queue = queue(tied ? server : Policy.NOBODY);
        while (!queue.isEmpty() && servers().contains(server) && hasRoom(server)) {
            sendHeld(queue.removeFirst(), server);
        }
        // The attempts of a server that has left go to others, as with HAProxy's option redispatch.
        for (int left = tied && !servers().contains(server) ? queue.size() : 0; left > 0 && !queue.isEmpty(); left--) {
            redirect(queue.removeFirst(), server);
        }
    }

    private void redirect(Job job, int from) {
        int server = choose(request(job.request));
        if (server >= 0) {
            sendHeld(job, server);
        } else {
            all.held.begin(job, server == LATER ? wanted : from);
            queue(all.held.awaited(job)).addLast(job);
        }
    }

    private void sendHeld(Job job, int server) {
        all.held.end(job, now());
        direct(job, server);
        report(job, Connecting.SENT, "held it back because of maxconn, until this server had room");
        transmit(job);
    }

    private void expire(Job job) {
        if (job != null && job.server() == LATER) {
            all.diagnosis.expired(request(job.request), job);
            dismiss(job);
            unrouted(job);
        }
    }

    private final class Events extends Entity {
        Events() {
            super(all.simulation);
        }

        @Override
        protected void handle(int kind, long argument, Object payload) {
            if (kind == PULL) {
                pull((int) argument);
            } else {
                expire(all.servers.jobs().current(argument));
            }
        }
    }

    /** A request as if it had been tried at all full servers. */
    private final class Elsewhere implements Request {
        Request request;
        int full;

        @Override
        public long key() {
            return request.key();
        }

        @Override
        public int priority() {
            return request.priority();
        }

        @Override
        public long work() {
            return request.work();
        }

        @Override
        public int avoid() {
            return full;
        }

        @Override
        public boolean avoids(int server) {
            return server >= 0 && !isFree(server);
        }

        @Override
        public boolean wasTriedAt(int server) {
            return avoids(server) || request.wasTriedAt(server);
        }
    }
}
