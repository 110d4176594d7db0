package dev.drydock.scenario.model;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.live.process.Timings;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Times the work of simulated servers as live ones time theirs. */
final class SimulatedWork implements ServiceWitness {
    /** Shorter work is rounded too much to show a speed. */
    private static final long TIMED_NANOS = 1_000;

    private final Map<String, Server> servers = new TreeMap<>();
    private final Map<String, Long> requests = new TreeMap<>();
    private final boolean timesChecks;
    private ServicesSpec running;
    private long stoppedNanos;

    /** A server's service times, and the speeds at which it did their work. */
    record Server(String service, Timings times, DoubleSummaryStatistics speeds) {}

    SimulatedWork(RunRecord live) {
        // Before 0.6, live servers timed health checks as if they were requests.
        timesChecks = live.version().matches("0\\.[0-5]\\..*");
    }

    /** Simulates a trial, if it has services, and adds its times up to where the live trial was stopped. */
    void add(TrialSpec spec, TrialRecord live) {
        if (spec.services().isPresent()) {
            running = spec.services().get();
            stoppedNanos =
                    live.simulatedNanos() < running.measure().durationNanos() ? live.simulatedNanos() : Long.MAX_VALUE;
            Trials.of(spec, live.seed(), null, null, this).run(live.seed(), live.number(), () -> false);
        }
    }

    /** Returns the server with this process, such as {@code api-s2}, if it has done any work. */
    Optional<Server> of(String process) {
        return Optional.ofNullable(servers.get(process));
    }

    /** Returns the times of the servers of all services. */
    List<Sampled> all() {
        return servers.values().stream().map(each -> each.times().sampled()).toList();
    }

    /** Returns the number of requests that have reached the balancers of a service in all trials so far. */
    long requests(String service) {
        return requests.getOrDefault(service, 0L);
    }

    private boolean isTimed(long now) {
        return now >= running.measure().warmupNanos() && now < stoppedNanos;
    }

    @Override
    public void arrived(long now, int service, int balancer, int request) {
        if (isTimed(now)) {
            requests.merge(running.services().get(service).name(), 1L, Long::sum);
        }
    }

    @Override
    public void worked(long now, int service, int server, long nanos, long size, boolean check) {
        if (isTimed(now) && (timesChecks || !check)) {
            String name = running.services().get(service).name();
            Server worker = servers.computeIfAbsent(
                    name + "-" + ServerSpec.name(server),
                    process -> new Server(name, new Timings(Kind.WORK, process), new DoubleSummaryStatistics()));
            worker.times().add(nanos);
            if (size >= TIMED_NANOS) {
                worker.speeds().accept((double) size / (double) nanos);
            }
        }
    }
}
