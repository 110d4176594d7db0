package dev.drydock.scenario.model;

import dev.drydock.engine.balance.Decision;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Times the work of simulated servers as live ones time theirs. */
final class SimulatedWork implements ServiceWitness {
    private final Map<String, Map<String, Timings>> services = new TreeMap<>();
    private final Map<String, Timings> sizes = new TreeMap<>();
    private final Map<String, Long> attempts = new TreeMap<>();
    private final Map<String, Long> checks = new TreeMap<>();
    private final Map<String, Long> requests = new TreeMap<>();
    private final boolean timesChecks;
    private ServicesSpec running;
    private long stoppedNanos;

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

    /** Returns the times of a service, by the name of each server's process. */
    Map<String, Sampled> of(String service) {
        Map<String, Sampled> sampled = new TreeMap<>();
        services.getOrDefault(service, Map.of()).forEach((process, times) -> sampled.put(process, times.sampled()));
        return sampled;
    }

    /** Returns the times of the servers of all services. */
    List<Sampled> all() {
        return services.keySet().stream()
                .flatMap(service -> of(service).values().stream())
                .toList();
    }

    /** Returns the amounts of work behind those times. */
    Map<String, Sampled> sizes(String service) {
        Map<String, Sampled> sampled = of(service);
        sampled.replaceAll((process, times) -> sizes.get(process).sampled());
        return sampled;
    }

    /** Returns true if the times are those of the attempts, within 1 %: none cancelled, and no health checks. */
    boolean timedEachAttempt(String service, Set<String> processes) {
        long timed = of(service).values().stream()
                .filter(each -> processes.contains(each.subject()))
                .mapToLong(Sampled::count)
                .sum();
        long sent = processes.stream()
                .mapToLong(each -> attempts.getOrDefault(each, 0L))
                .sum();
        return 100 * Math.abs(sent - timed) <= timed;
    }

    /** Returns the share of each process's times that are those of health checks. */
    Map<String, Double> checks(String service) {
        Map<String, Double> shares = new TreeMap<>();
        of(service)
                .forEach((process, times) ->
                        shares.put(process, (double) checks.getOrDefault(process, 0L) / (double) times.count()));
        return shares;
    }

    /** Returns the number of requests that have reached the balancers of a service in all trials so far. */
    long requests(String service) {
        return requests.getOrDefault(service, 0L);
    }

    static String process(String service, int server) {
        return service + "-" + ServerSpec.name(server);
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
    public void decided(long now, int service, int request, Decision decision) {
        if (isTimed(now)) {
            attempts.merge(process(running.services().get(service).name(), decision.chosen()), 1L, Long::sum);
        }
    }

    @Override
    public void worked(long now, int service, int server, long nanos, long size, boolean check) {
        if (isTimed(now) && (timesChecks || !check)) {
            String name = running.services().get(service).name();
            checks.merge(process(name, server), check ? 1L : 0L, Long::sum);
            services.computeIfAbsent(name, any -> new TreeMap<>())
                    .computeIfAbsent(process(name, server), process -> new Timings(Kind.WORK, process))
                    .add(nanos);
            sizes.computeIfAbsent(process(name, server), process -> new Timings(Kind.WORK, process))
                    .add(size);
        }
    }
}
