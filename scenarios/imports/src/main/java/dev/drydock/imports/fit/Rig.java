package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Timings;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.MeasuredLoad;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * Simulates one service with different work, always with the same random numbers.
 *
 * @param others the services that are simulated with it
 * @param perSecond requests that it gets, including calls
 * @param requests of each simulation
 */
record Rig(Scenario scenario, ServiceSpec service, List<ServiceSpec> others, double perSecond, int requests) {
    static final Protocols PROTOCOLS = Protocols.builtIn();

    /** The latency of the successful requests, and their mean wait at the server in seconds. */
    record Result(Slices latency, double waiting) {}

    /** Leaves out the time outside the servers: calls, the network, retries and the queue of a proxy. */
    Rig ofOwnTime() {
        BalancerSpec balancer = service.balancer().withLatency(Optional.empty()).withSlots(MaxconnSpec.NONE);
        return with(
                service.withCalls(CallsSpec.NONE).withCaller(Optional.empty()).withBalancer(balancer));
    }

    /**
     * Replaces the other services by arrivals, unless it calls them. A caller that sends several requests stays, without work, because they can wait for each other.
     *
     * @param rates requests per second at each service
     */
    Rig alone(Map<String, Double> rates) {
        if (!service.calls().calls().isEmpty()) {
            return this;
        }
        List<ServiceSpec> callers = new ArrayList<>();
        double single = perSecond;
        for (ServiceSpec other : others) {
            List<CallSpec> calls = other.calls().calls().stream()
                    .filter(call -> call.service().equals(service.name()))
                    .toList();
            int count = calls.stream().mapToInt(CallSpec::count).sum();
            double rate = rates.get(other.name());
            if (count > 1 && rate > 0) {
                ServiceSpec idle = ServiceSpec.of(
                        other.name(), Optional.empty(), Distribution.constant(1), other.servers(), other.balancer());
                callers.add(MeasuredLoad.at(
                        idle.withCalls(new CallsSpec(calls, other.calls().callOrder(), false)), rate));
                single -= count * rate;
            }
        }
        return new Rig(
                scenario,
                single > 1e-6 * perSecond ? MeasuredLoad.at(service, single) : service,
                callers,
                perSecond,
                requests);
    }

    Rig withCores(int cores) {
        return with(Threads.set(service, cores));
    }

    private Rig with(ServiceSpec changed) {
        return new Rig(scenario, changed, others, perSecond, requests);
    }

    /** Returns the mean work, in seconds, that would keep all cores busy. */
    double fullWork() {
        return service.servers().capacity() / perSecond / service.legs();
    }

    /** Returns nothing if no request succeeds. */
    Optional<Result> run(Work work) {
        List<ServiceSpec> all = new ArrayList<>(others);
        all.add(service.withWork(new Drawn(work.shape())));
        TrialOutcome outcome = MeasuredLoad.simulate(scenario, all, requests, PROTOCOLS);
        String prefix = MeasuredLoad.prefix(all, service.name());
        double waiting = outcome.record().measures().getOrDefault(prefix + Measures.WAIT + ".mean", 0.0) / 1e9;
        return Optional.ofNullable(outcome.latencies().get(prefix + Measures.SOJOURN))
                .filter(times -> times.getTotalCount() > 0)
                .map(times -> new Result(slices(times), waiting));
    }

    private static Slices slices(Histogram times) {
        double[] seconds = new double[(int) times.getTotalCount()];
        times.recordedValues()
                .forEach(each -> Arrays.fill(
                        seconds,
                        (int) (each.getTotalCountToThisValue() - each.getCountAtValueIteratedTo()),
                        (int) each.getTotalCountToThisValue(),
                        times.medianEquivalentValue(each.getValueIteratedTo()) / 1e9));
        return Slices.of(Timings.of(seconds));
    }
}
