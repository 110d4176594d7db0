package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.service.cause.CallInquiry;
import dev.drydock.sim.service.cause.Circumstance;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.cause.Failure;
import dev.drydock.sim.service.cause.Inquiry;
import dev.drydock.sim.service.cause.Limit;
import dev.drydock.sim.service.cause.Replicas;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.cause.TimeUse;
import dev.drydock.sim.service.cause.Trail;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.Mishap;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.Slowdown;
import dev.drydock.sim.service.traffic.RequestOrigin;
import java.util.Optional;

/** Finds the cause of each attempt of a service that ends badly, when it does, and counts requests under these causes. */
public final class RequestDiagnosis implements Inquiry {
    private final Balancers all;
    private final ServiceCauses causes;
    private final ServerDiagnosis servers;
    private final RequestTimes times;
    final AvoidableWaits waits;
    private final Trail trail = new Trail();

    /** Number of the request that ended last. */
    private int last;

    /** Why the request that failed last did. */
    private RequestBlame lastBlame;

    RequestDiagnosis(Balancers all) {
        this.all = all;
        this.causes = all.causes;
        this.servers = new ServerDiagnosis(all);
        this.waits = new AvoidableWaits(all.servers);
        this.times = new RequestTimes(all, servers);
    }

    /** Sets what knows the calls of the service's jobs. */
    public void calls(CallInquiry calls) {
        times.calls = calls;
    }

    /** Sets what knows the containers in which its servers run. */
    public void replicas(Replicas replicas) {
        servers.replicas = replicas;
    }

    /** Sets the registry in which its servers are listed. */
    public void listedIn(Directory directory) {
        servers.directory = directory;
    }

    /** Returns the key that sets the number of its servers. */
    public String countKey() {
        return servers.replicas == null ? "servers.count" : servers.replicas.countKey();
    }

    /** Returns the share of the waits for a server during which another was idle. */
    public double avoidableWaits() {
        return waits.share();
    }

    /** Returns the recovered server that counted as unhealthy during most of the waits. */
    public Optional<Facts.KeptOut> keptOut() {
        return waits.keptOut();
    }

    private long now() {
        return all.simulation.now();
    }

    /** Notes why an attempt will not succeed. A job that is held keeps that as its cause. */
    void met(Balancer balancer, Job job, Mishap mishap) {
        if (job.blame < 0) {
            job.blame = switch (mishap) {
                case FULL -> rejected(balancer, job, Limit.QUEUE).number();
                case NOT_ADMITTED -> rejected(balancer, job, Limit.ADMISSION).number();
                case CALL_FAILED -> causes.own(times.calls.blame()).number();
                default -> servers.broken(balancer, job.server(), mishap).number();
            };
        }
    }

    /** A server's slowness has filled its queue if it has cost more than half of the time needed to work that off. */
    private RequestBlame rejected(Balancer balancer, Job job, Limit limit) {
        SimServer server = all.servers.at(job.server());
        Slowdown slowdown = server.slowdown();
        long backlog = slowdown == null ? 0 : server.workLeft();
        RequestBlame delay = backlog > 0 && 2 * slowdown.explains(job, backlog, now()) > backlog
                ? servers.slow(balancer, job.server(), slowdown.kind(job, now()), backlog)
                : servers.shortOfCpuOr(TimeUse.QUEUE, server);
        return causes.limited(delay, limit, 0);
    }

    /** Notes that an attempt has no server, or no connection to it. */
    void stranded(Balancer balancer, Job job) {
        RequestBlame blame = job.server() < 0
                ? servers.none(balancer)
                : servers.unconnected(balancer, job.server(), now() - job.sentAt());
        job.blame =
                (blame == null ? causes.of(Failure.NOT_CONNECTED) : causes.limited(blame, Limit.CONNECT, 0)).number();
    }

    /** Notes that an attempt has waited in its balancer for as long as it may. */
    void expired(SimRequest request, Job job) {
        times.soFar(request, job, trail.clear());
        job.blame = causes.limited(orElse(TimeUse.MAXCONN), Limit.QUEUE_TIMEOUT, now() - job.sentAt())
                .number();
    }

    /** Handles an attempt that was answered without success. */
    void failed(SimRequest request, Job job) {
        failed(request, job, causes.at(job.blame));
    }

    /** Handles an attempt that its caller or its connection has given up. */
    void gaveUp(SimRequest request, Job job, Limit limit, boolean tells) {
        if (!tells) {
            causes.untold();
        }
        if (request.setbacks() == null || !request.setbacks().expired) {
            long age = now() - job.sentAt();
            boolean hopeless = limit == Limit.TIMEOUT && job.blame < 0 && times.workNanos(request, job) > age;
            failed(
                    request,
                    job,
                    causes.limited(hopeless ? causes.of(TimeUse.WORK) : largest(request, job), limit, age));
        }
    }

    private RequestBlame largest(SimRequest request, Job job) {
        times.soFar(request, job, trail.clear());
        return orElse(TimeUse.WORK);
    }

    private RequestBlame orElse(TimeUse delay) {
        RequestBlame largest = trail.largest();
        return largest == null ? causes.of(delay) : largest;
    }

    private void failed(SimRequest request, Job job, RequestBlame blame) {
        RequestSetbacks setbacks = request.setBack(job.sentAt());
        setbacks.blame = blame;
        setbacks.failedAt = now();
        setbacks.failedServer = job.server();
        causes.attemptFailed(blame);
    }

    /** Handles a request that is about to get another attempt, before that has its work. */
    void repeats(SimRequest request) {
        Job running = (Job) request.latest();
        RequestSetbacks setbacks = request.setBack(running == null ? request.arrived : running.sentAt());
        RequestBlame blame;
        if (running == null) {
            blame = setbacks.blame == null ? causes.of(Failure.ENDED_BY_CALLER) : setbacks.blame;
            setbacks.backoff += now() - Math.max(setbacks.failedAt, setbacks.trySent);
            setbacks.trySent = now();
        } else if (running.sentAt() == now()) {
            blame = causes.of(Failure.CLONED);
        } else {
            blame = causes.limited(largest(request, running), Limit.HEDGE, 0);
        }
        setbacks.repetitions.add(blame, 1);
    }

    /** Notes the server of a request's retry or hedge. */
    void repeatsAt(SimRequest request, int server) {
        RequestSetbacks setbacks = request.setbacks();
        if (request.latest() == null && setbacks.blame != null) {
            setbacks.blame.retried(
                    request.avoid() < 0 && server >= 0 && server == setbacks.failedServer && all.servers.count() > 1);
        }
    }

    /** Handles a caller's reason for not going on with a request. */
    void explained(SimRequest request, Caller.Reason reason) {
        if (reason == Caller.Reason.DEADLINE) {
            times.soFar(request, trail.clear());
            RequestBlame blame = causes.limited(orElse(TimeUse.CALLER), Limit.DEADLINE, now() - request.arrived);
            RequestSetbacks setbacks = request.setBack(now());
            setbacks.blame = blame;
            setbacks.expired = true;
            causes.attemptFailed(blame);
            return;
        }
        RequestSetbacks setbacks = request.setBack(now());
        switch (reason) {
            case NO_BUDGET -> setbacks.unretried = Circumstance.NO_BUDGET;
            case TOO_MANY_RETRIES -> setbacks.unretried = Circumstance.TOO_MANY_RETRIES;
            case NO_TIME_TO_RETRY -> setbacks.unretried = Circumstance.NO_TIME_TO_RETRY;
            case NOT_RETRIED -> setbacks.unretried = Circumstance.NOT_RETRIED;
            case LIMIT -> refused(request, Failure.LIMIT);
            case BREAKER -> refused(request, Failure.BREAKER);
            default -> refused(request, Failure.THROTTLE);
        }
    }

    /** The cause of an attempt that has failed is closer to the root than the refusal of its retry. */
    private void refused(SimRequest request, Failure failure) {
        if (request.attempts() == 0) {
            request.setbacks().blame = causes.of(failure);
        }
    }

    /** Notes when the first attempt of a request is sent that its caller had refused before. */
    void sendsAtLast(SimRequest request) {
        request.setbacks().begin(now(), request.work);
    }

    /** Counts a request that has ended; a leg only with its repetitions. */
    void ended(SimRequest request, Ended ended, long now) {
        last = request.number();
        if (ended != Ended.OK || request.isSetBack) {
            endedHard(request, ended, now);
        }
        if (ended == Ended.OK && all.stats != null) {
            causes.succeeded(request.arrived, now, this);
        }
    }

    void countRepetitions(SimRequest request) {
        if (request.setbacks() != null) {
            causes.repeated(request.arrived, now(), request.setbacks().repetitions);
        }
    }

    private void endedHard(SimRequest request, Ended ended, long now) {
        RequestSetbacks setbacks = request.setbacks();
        countRepetitions(request);
        if (ended == Ended.OK) {
            return;
        }
        if (setbacks != null && setbacks.blame != null) {
            lastBlame = setbacks.blame;
        } else if (ended == Ended.FAILED
                && request.sender() != null
                && request.sender().isOver()) {
            lastBlame = causes.of(Failure.SENDER_DOWN);
        } else {
            lastBlame = ended == Ended.UNROUTED ? servers.none(request.balancer()) : causes.of(Failure.ENDED_BY_CALLER);
        }
        causes.lost(lastBlame, setbacks == null ? null : setbacks.unretried);
        if (all.stats != null) {
            causes.failed(request.arrived, now, lastBlame);
        }
    }

    /** Counts the requests that are still in progress after the trial. */
    public void countUnanswered() {
        all.requests.all().filter(request -> request.inProgress).forEach(request -> {
            times.soFar(request, trail.clear());
            causes.unanswered(request.arrived, trail);
        });
    }

    @Override
    public int next() {
        return all.requests.next();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    public boolean follow(int number, RequestOrigin origin, int tag, Trail into) {
        SimRequest request = all.requests.at(number);
        boolean same = request.inProgress && request.origin == origin && request.tag == tag;
        if (same) {
            times.soFar(request, into);
        }
        return same;
    }

    @Override
    public void explain(Trail into) {
        times.succeeded(all.requests.at(last), into);
    }

    @Override
    public RequestBlame blame() {
        return lastBlame;
    }
}
