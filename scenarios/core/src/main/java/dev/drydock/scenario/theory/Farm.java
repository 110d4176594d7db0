package dev.drydock.scenario.theory;

import dev.drydock.engine.balance.Priorities;
import dev.drydock.engine.server.Discipline;
import dev.drydock.scenario.Drawn;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.Assignment;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.Signals;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A service in the terms of queueing theory: identical, constant servers behind balancers without delay or stale
 * information, and arrivals from a known process.
 *
 * @param process of the arrivals at all servers together, per second: Poisson, or modulated with two states
 * @param work service time on a core of speed 1
 * @param servers number of servers
 * @param cores of each server
 * @param speed of each core
 * @param queue maximum queue length of each server; empty for no limit
 * @param discipline of each queue
 */
record Farm(
        ArrivalSpec process,
        Distribution work,
        int servers,
        int cores,
        double speed,
        OptionalInt queue,
        Discipline discipline,
        BalancerSpec balancer) {

    /** Converts the service of a scenario that has exactly one, without features that theory does not cover. */
    static Optional<Farm> of(ServicesSpec spec) {
        if (spec.services().size() != 1 || !PlainQueue.beside(spec, List.of("services", "measure"))) {
            return Optional.empty();
        }
        ServiceSpec service = spec.services().get(0);
        ServersSpec servers = service.servers();
        ServerSpec server = servers.servers().get(0);
        boolean plain = PlainQueue.beside(
                        service,
                        List.of("name", "streams", "traffic", "work", "workPer", "servers", "balancer"),
                        CallsSpec.NONE,
                        Optional.of(QueueSpec.PLAIN))
                && PlainQueue.beside(servers, List.of("servers", "queue", "discipline"), Priorities.NONE)
                && PlainQueue.beside(
                        service.balancer(),
                        List.of("policies", "count"),
                        Signals.DEFAULTS,
                        Assignment.RANDOM,
                        MaxconnSpec.NONE)
                && servers.servers().stream().allMatch(each -> isAlike(each, server));
        return plain
                ? process(service)
                        .map(process -> new Farm(
                                process,
                                service.work() instanceof Drawn drawn ? drawn.distribution() : service.work(),
                                servers.servers().size(),
                                server.cores(),
                                server.speed(),
                                servers.queue().map(OptionalInt::of).orElse(OptionalInt.empty()),
                                servers.discipline(),
                                service.balancer()))
                : Optional.empty();
    }

    private static boolean isAlike(ServerSpec server, ServerSpec first) {
        return server.cores() == first.cores()
                && server.speed() == first.speed()
                && server.weight() == first.weight()
                && PlainQueue.beside(server, List.of("cores", "speed", "weight", "zone"));
    }

    /** Poisson arrivals, or arrivals whose rate switches between two values, at the rate that the load requires. */
    private static Optional<ArrivalSpec> process(ServiceSpec service) {
        TrafficSpec traffic = service.traffic().orElse(null);
        if (traffic == null || !PlainQueue.beside(traffic, List.of("arrivals", "load", "priorities", "keys"))) {
            return Optional.empty();
        }
        ArrivalSpec arrivals = traffic.arrivals();
        boolean known = arrivals instanceof ArrivalSpec.Poisson
                || (arrivals instanceof ArrivalSpec.Mmpp mmpp
                        && mmpp.perSecond().size() == 2);
        return known ? Optional.of(RequestDraws.arrivals(service, traffic)) : Optional.empty();
    }

    /** Arrival rate at all servers together, per nanosecond. */
    double arrivals() {
        return process.meanPerSecond().orElseThrow() / 1e9;
    }

    /** True if arrivals are a Poisson process. */
    boolean isPoisson() {
        return process instanceof ArrivalSpec.Poisson;
    }

    /** Mean service time of a request, in nanoseconds. */
    double meanService() {
        return work.mean() / speed;
    }

    /** Service rate of one core, per nanosecond. */
    double serviceRate() {
        return 1 / meanService();
    }

    /** The offered load of each core, rounded so that 100 % is never just below 1. */
    double load() {
        return Math.rint(1e12 * arrivals() * meanService() / servers / cores) / 1e12;
    }

    boolean isExponential() {
        return work.equals(Distribution.exponential(work.mean()));
    }

    boolean isConstant() {
        return work.variance() == 0;
    }

    /** True if each server has one core and an unlimited queue. */
    boolean isSimple() {
        return cores == 1 && queue.isEmpty();
    }
}
