package dev.drydock.scenario.remark;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds what is easily misunderstood about consumers that run in containers. */
final class ConsumersInContainers {
    private static final double SECOND = 1e9;

    private ConsumersInContainers() {}

    static void check(VariantView view, DeploymentSpec deployment) {
        for (ServiceSpec service :
                view.trial().services().map(ServicesSpec::services).orElse(List.of())) {
            if (service.broker().isPresent() && service.servers().containers().isPresent()) {
                view.remark(new Remark(
                        "queues." + service.name() + ".poison.crashFor",
                        "crashes the container, but its orchestrator decides when it is back",
                        "any time gives the same result"));
                if (!deployment.measure().startsRunning()) {
                    checkStart(view, deployment, service);
                }
            }
        }
    }

    /** Finds consumers that suffer when an update replaces their containers by others with new names. */
    static List<Remark> renamed(VariantView view) {
        List<Remark> all = new ArrayList<>();
        for (ServiceSpec service : view.scenario().services()) {
            service.servers()
                    .containers()
                    .filter(in -> view.trial()
                            .deployment()
                            .filter(deployment -> getsNewNames(deployment, in.workload()))
                            .isPresent())
                    .flatMap(in -> service.broker()
                            .flatMap(QueueNeeds::of)
                            .flatMap(needs -> needs.renamed(service, in.workload())))
                    .ifPresent(all::add);
        }
        return all;
    }

    private static boolean getsNewNames(DeploymentSpec deployment, String name) {
        return deployment.workloads().stream()
                        .anyMatch(each -> each.name().equals(name) && each.kind() == WorkloadSpec.Kind.REPLICATED)
                && deployment.changes().stream()
                        .anyMatch(planned -> planned.change() instanceof Change.OfWorkload change
                                && !(change instanceof Change.Scale)
                                && change.workload().equals(name));
    }

    /** Consumers of their own start in a steady state, but after a cold start containers have to start while messages pile up. */
    private static void checkStart(VariantView view, DeploymentSpec deployment, ServiceSpec service) {
        BrokerSpec broker = service.broker().orElseThrow();
        String name = service.servers().containers().orElseThrow().workload();
        double start = startNanos(deployment, name, new TreeSet<>()) + broker.joinNanos();
        if (deployment.measure().warmupNanos() < start) {
            long seconds = (long) Math.ceil(start / SECOND);
            view.remark(new Remark(
                    service.serversKey() + ".containers",
                    "take about " + seconds + " s to start consuming, which is measured too and can dominate "
                            + (broker.partitions() > 0 ? "rebalances, pause.max, the lag" : "the length")
                            + " and the latencies",
                    "to leave that out, set measure.warmup to " + 2 * seconds + "s or more"));
        }
    }

    /**
     * Estimates when the last replica of a workload can work.
     *
     * @param seen workloads that are already included
     */
    private static double startNanos(DeploymentSpec deployment, String name, Set<String> seen) {
        WorkloadSpec workload = deployment.workloads().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        if (workload == null || !seen.add(name)) {
            return 0;
        }
        ContainerSpec container = workload.containers().getFirst();
        boolean inOrder = workload.kind() == WorkloadSpec.Kind.STATEFUL
                && !workload.kube().map(KubeTerms::parallel).orElse(false);
        double each = container.behaviour().start().mean()
                + container.behaviour().ready().mean();
        double before = workload.dependsOn().stream()
                .mapToDouble(dependency -> startNanos(deployment, dependency.on(), seen))
                .max()
                .orElse(0);
        return before
                + pullNanos(deployment.machines(), container.image().bytes())
                + each * (inOrder ? workload.replicas() : 1);
    }

    private static double pullNanos(MachinesSpec machines, long bytes) {
        double download = Math.max(
                nanos(8.0 * bytes, machines.machines().getFirst().bitsPerSecond()),
                nanos(
                        8.0 * bytes * machines.machines().size(),
                        machines.registry().bitsPerSecond().orElse(0L)));
        return download
                + nanos(
                        (double) bytes,
                        machines.registry().extractBytesPerSecond().orElse(0L));
    }

    /** A rate of 0 is unlimited. */
    private static double nanos(double amount, long perSecond) {
        return perSecond == 0 ? 0 : amount / perSecond * SECOND;
    }
}
