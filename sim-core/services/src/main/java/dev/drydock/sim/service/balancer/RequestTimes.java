package dev.drydock.sim.service.balancer;

import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.cause.CallInquiry;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.cause.TimeUse;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.service.server.CpuLosses;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.Mishap;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.Slowdown;

/** Splits the time that a request or an attempt has taken so far, from what its job knows. The parts add up exactly. */
final class RequestTimes {
    private final Balancers all;
    private final ServiceCauses causes;
    private final ServerDiagnosis diagnosis;

    /** The time that work is expected to take, if a request waits for the slowest of several legs; otherwise no limit. */
    private final long usualWork;

    /** True if an attempt waits only for the connections to its own server. */
    private final boolean poolPerServer;

    /** Null if no other service is called. */
    CallInquiry calls;

    RequestTimes(Balancers all, ServerDiagnosis diagnosis) {
        this.all = all;
        this.causes = all.causes;
        this.diagnosis = diagnosis;
        this.poolPerServer = all.spec
                .balancer()
                .connections()
                .filter(each -> !each.choosesPerConnection(all.spec.balancer().policy()))
                .isPresent();
        this.usualWork = all.spec.fanOut().filter(each -> each.needed() > 1).isPresent()
                ? (long) (all.spec.work().mean() / all.servers.usualSpeed())
                : Long.MAX_VALUE;
    }

    /** Adds the time of a request that has succeeded. */
    void succeeded(SimRequest request, Trail into) {
        Job job = request.answer < 0 ? null : all.servers.jobs().at(request.answer);
        // A caller from a plug-in may end a request later than its answer came, or without one.
        if (job == null || job.request != request.number() || job.sentAt() < request.arrived) {
            add(TimeUse.CALLER, all.simulation.now() - request.arrived, into);
        } else {
            before(request, job.sentAt(), causes.of(TimeUse.FAILED_ATTEMPTS), into);
            served(request, job, into);
        }
    }

    /** Adds the time of a request in progress. That of its failed attempts counts for their cause. */
    void soFar(SimRequest request, Trail into) {
        Job job = (Job) request.latest();
        RequestSetbacks setbacks = request.setbacks();
        long now = all.simulation.now();
        if (job != null) {
            before(request, job.sentAt(), setbacks == null ? null : setbacks.blame, into);
            soFar(request, job, into);
        } else if (setbacks != null && setbacks.blame != null) {
            long held = waited(TimeUse.CALLER, setbacks.firstSent - request.arrived, request.heldNanos(), into);
            into.add(setbacks.blame, setbacks.failedAt - setbacks.firstSent - setbacks.backoff);
            waited(TimeUse.BACKOFF, setbacks.backoff + now - setbacks.failedAt, held, into);
        } else {
            waited(TimeUse.CALLER, now - request.arrived, request.heldNanos(), into);
        }
    }

    /** Adds the time of a request until one of the attempts of its last try was sent. */
    private void before(SimRequest request, long sent, RequestBlame failed, Trail into) {
        RequestSetbacks setbacks = request.setbacks();
        if (setbacks == null || sent < setbacks.trySent) {
            waited(TimeUse.CALLER, sent - request.arrived, request.heldNanos(), into);
            return;
        }
        long held = waited(TimeUse.CALLER, setbacks.firstSent - request.arrived, request.heldNanos(), into);
        held = waited(TimeUse.BACKOFF, setbacks.backoff, held, into);
        waited(TimeUse.HEDGE_DELAY, sent - setbacks.trySent, held, into);
        long lost = setbacks.trySent - setbacks.firstSent - setbacks.backoff;
        if (lost > 0) {
            into.add(failed == null ? causes.of(TimeUse.FAILED_ATTEMPTS) : failed, lost);
        }
    }

    /** Adds the time of an attempt that is under way. */
    void soFar(SimRequest request, Job job, Trail into) {
        long age = all.simulation.now() - job.sentAt();
        Balancer balancer = request.balancer();
        if (job.blame >= 0) {
            into.add(causes.at(job.blame), age);
        } else if (all.endpoints == null ? job.server() == Balancer.LATER : all.endpoints.keepsWaiting(job)) {
            int server = balancer.awaited(job);
            RequestBlame broken = server < 0 ? null : diagnosis.unconnected(balancer, server, age);
            into.add(broken == null ? diagnosis.connectionWait(balancer, server, age) : broken, age);
        } else if (job.arrived < job.sentAt() + connectionWait(job)) {
            add(all.held == null ? TimeUse.CONNECTION : TimeUse.MAXCONN, connectionWait(job), into);
            travel(balancer, job, age - connectionWait(job), into);
        } else if (job.server() >= 0 && all.servers.at(job.server()).condition().cutOff()) {
            into.add(diagnosis.broken(balancer, job.server(), Mishap.HELD), age);
        } else {
            served(request, job, into);
        }
    }

    /** Adds the time of an attempt that has reached its server. */
    private void served(SimRequest request, Job job, Trail into) {
        long now = all.simulation.now();
        Balancer balancer = request.balancer();
        SimServer server = all.servers.at(job.server());
        boolean stays = job.isAtServer()
                || balancer.distances().to(job.server()) == null
                || (calls != null && calls.keepsWaiting(job));
        long there = (stays ? now : job.leftAt()) - job.arrived;
        long connecting = connectionWait(job);
        if (connecting > 0) {
            into.add(diagnosis.connectionWait(balancer, poolPerServer ? job.server() : -1, connecting), connecting);
        }
        travel(balancer, job, now - job.sentAt() - connecting - there, into);
        long own = there - (calls == null ? 0 : calls.follow(job, into));
        long waited = Math.min(own, server.waited(job));
        long worked = own - waited;
        CpuLosses cpu = server.cpuLosses();
        if (CpuLosses.follows(job)) {
            long throttled = Math.min(own, cpu.throttled(job));
            long starved = Math.min(own - throttled, cpu.starved(job));
            long lost = throttled + starved;
            double slowness = server.rate() > 0 ? all.servers.usualSpeed() / server.rate() : 1;
            long stretched = Math.max(0, worked - Math.round(slowness * workNanos(request, job)));
            long queued = Math.min(waited, lost - Math.min(lost, stretched));
            long behind = Math.min(waited - queued, cpu.behind(job));
            add(balancer, job, Slowdown.Kind.THROTTLED, throttled, into);
            add(balancer, job, Slowdown.Kind.CORES_SHARED, starved, into);
            add(balancer, job, cpu.behindFor(job), behind, into);
            waited -= queued + behind;
            worked -= lost - queued;
        }
        Slowdown slowdown = server.slowdown();
        if (slowdown != null) {
            long behind = slowdown.explains(job, waited, now);
            // Changes of speed round the remaining work.
            long extra = worked - (long) (1.001 * workNanos(request, job));
            extra = extra > 0 ? worked - workNanos(request, job) : 0;
            if (behind + extra > 0) {
                add(balancer, job, slowdown.kind(job, now), behind + extra, into);
            }
            waited -= behind;
            worked -= extra;
        }
        add(TimeUse.QUEUE, waited, into);
        add(TimeUse.WORK, Math.min(worked, usualWork), into);
        add(TimeUse.SLOWEST_LEG, worked - Math.min(worked, usualWork), into);
    }

    /** Returns how long a core of the usual speed needs for an attempt. */
    long workNanos(SimRequest request, Job job) {
        long work = request.work;
        if (job.number() < request.attempts() - 1 && all.attemptWork != null) {
            work = job.number() == 0 ? request.setbacks().firstWork : all.attemptWork.of(request.seed, job.number());
        }
        return Math.round(work / all.servers.usualSpeed());
    }

    /** Adds a wait before an attempt, less the time for which its sender was held. Returns what is left of that time. */
    private long waited(TimeUse use, long nanos, long held, Trail into) {
        long part = Math.max(0, Math.min(nanos, held));
        add(TimeUse.SENDER, part, into);
        add(use, nanos - part, into);
        return held - part;
    }

    private long connectionWait(Job job) {
        return all.endpoints != null ? all.endpoints.waited(job) : all.held == null ? 0 : all.held.waited(job);
    }

    private void travel(Balancer balancer, Job job, long nanos, Trail into) {
        if (nanos > 0) {
            long within = nanos;
            if (balancer.distances().costsMore(job.server())) {
                Distribution usual = all.spec.balancer().latency().orElse(null);
                within = usual == null ? 0 : Math.min(nanos, (long) (2 * usual.mean()));
            }
            add(TimeUse.NETWORK, within, into);
            add(TimeUse.ZONES, nanos - within, into);
        }
    }

    private void add(Balancer balancer, Job job, Slowdown.Kind kind, long nanos, Trail into) {
        if (nanos > 0) {
            into.add(diagnosis.slow(balancer, job.server(), kind, nanos), nanos);
        }
    }

    private void add(TimeUse delay, long nanos, Trail into) {
        if (nanos != 0) {
            into.add(causes.of(delay), nanos);
        }
    }
}
