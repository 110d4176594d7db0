package dev.drydock.scenario.limit;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Measures;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;

/** When the model of processors could change an answer about a service in containers. */
final class ProcessorConditions {
    /** Use of a machine's cores from which sharing them lengthens latencies, and from which it changes everything else. */
    private static final double BUSY = 0.5;

    private static final double FULL = 0.9;

    /** The period of a CPU quota. */
    private static final double PERIOD_NANOS = 1e8;

    private ProcessorConditions() {}

    static boolean shareCores(Situation at) {
        double enough = at.asks(Measures.SOJOURN, Measures.WAIT) ? BUSY : FULL;
        return at.asksOfService()
                && at.workloadOf(at.service()).isPresent()
                && machines(at).stream()
                        .anyMatch(machine ->
                                replicas(at, at.service(), machine) > 0 && contendedUse(at, machine) > enough);
    }

    /** Returns the share of a machine's cores that requests need; 0 if all its containers can compute at once. */
    private static double contendedUse(Situation at, MachineSpec machine) {
        double needed = 0;
        double threads = 0;
        for (ServiceSpec service : at.services()) {
            int here = replicas(at, service, machine);
            if (here > 0) {
                WorkloadSpec workload = at.workloadOf(service).orElseThrow();
                double most = Math.min(cores(service), allowed(workload.containers(), machine));
                double all = at.mean(at.prefix(service) + Measures.ARRIVALS)
                        * Math.max(1, at.mean(at.prefix(service) + Measures.ATTEMPTS))
                        * service.legs()
                        * workNanos(service, machine)
                        / 1e9;
                int replicas = at.placed(workload.name())
                        .mapToInt(MachineReplicas::after)
                        .sum();
                needed += here * Math.min(most, all / replicas);
                threads += here * most;
            }
        }
        return threads > cpus(machine.capacity().cpuMillis())
                ? needed / cpus(machine.capacity().cpuMillis())
                : 0;
    }

    private static int replicas(Situation at, ServiceSpec service, MachineSpec machine) {
        return service.servers().containers().stream()
                .flatMap(in -> at.placed(in.workload()))
                .filter(each -> each.machine().equals(machine.name()))
                .mapToInt(MachineReplicas::after)
                .sum();
    }

    static boolean scalesOnWaiting(Situation at) {
        return at.service().calls().holdsCore()
                && !at.service().calls().calls().isEmpty()
                && at.asksOfService()
                && at.autoscaler()
                        .filter(scaler -> scaler.targets().stream()
                                .anyMatch(target -> target.metric() == KubeTerms.Metric.CPU_UTILISATION
                                        || target.metric() == KubeTerms.Metric.CPU_MILLIS))
                        .filter(scaler -> at.mean(Situation.owner(at.workloadOf(at.service())
                                                .orElseThrow()
                                                .name()) + "." + Measures.REPLICAS)
                                > scaler.min())
                        .isPresent();
    }

    static boolean splitsAmongThreads(Situation at) {
        return cores(at.service()) > 1 && isSlowed(at);
    }

    static boolean slowsByLimit(Situation at) {
        return cores(at.service()) == 1 && isSlowed(at);
    }

    private static boolean isSlowed(Situation at) {
        double added = at.workloadOf(at.service()).stream()
                .flatMap(workload -> at.trial().deployment().orElseThrow().revisions(workload).stream())
                .flatMap(revision -> machines(at).stream().map(machine -> addedNanos(at.service(), revision, machine)))
                .reduce(0.0, Math::max);
        return at.movesLatency(added)
                || (at.asksOfLosses()
                        && at.waiting()
                                .anyMatch(each -> at.mean(at.prefix(each) + Measures.TIMED_OUT) > 0
                                        && added > Situation.NOTICEABLE * timeoutNanos(each)));
    }

    private static long timeoutNanos(ServiceSpec service) {
        return service.caller().orElse(null) instanceof CallerOptions caller
                ? caller.timeoutNanos().or(caller::deadlineNanos).orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }

    /** Returns how much longer a lone request takes in the model than under a real quota, which lets its last period run at full speed. */
    private static double addedNanos(ServiceSpec service, List<ContainerSpec> pod, MachineSpec machine) {
        double work = workNanos(service, machine);
        double allowed = allowed(pod, machine);
        double real = allowed >= 1 ? work : Math.max(work, work / allowed - PERIOD_NANOS * (1 - allowed));
        return work * Math.max(1, cores(service) / allowed) - real;
    }

    private static double workNanos(ServiceSpec service, MachineSpec machine) {
        return service.work().mean() / service.servers().servers().getFirst().speed() / machine.speed();
    }

    private static int cores(ServiceSpec service) {
        return service.servers().servers().getFirst().cores();
    }

    private static double allowed(List<ContainerSpec> pod, MachineSpec machine) {
        return Math.min(
                cpus(pod.getFirst().limits().cpuMillis()),
                cpus(machine.capacity().cpuMillis()));
    }

    /** An amount of 0 is no limit. */
    private static double cpus(long millis) {
        return millis == 0 ? Double.POSITIVE_INFINITY : millis / 1e3;
    }

    private static List<MachineSpec> machines(Situation at) {
        return at.trial().deployment().orElseThrow().machines().machines();
    }
}
