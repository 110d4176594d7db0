package dev.drydock.orchestrator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** The answers of the scheduler alone compared with those of the whole simulated cluster. */
class KubernetesPlacementTest {
    private static final String HOST = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";

    @Property(tries = 100)
    @Tag("simulation")
    void machinesSufficeIfTheSimulationLeavesNothingPending(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        int count = 3 + random.nextInt(8);
        List<WorkloadSpec> workloads = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            workloads.add(workload("w" + left, "w" + (1 + random.nextInt(count)), random));
        }
        KubernetesPlacement kubernetes =
                new KubernetesPlacement(new KubernetesFactory(KubernetesOptions.DEFAULT), seed);
        Predicate<List<MachineSpec>> suffice = kubernetes.suffice(workloads);
        List<MachineSpec> machines = new ArrayList<>();
        // Goes on beyond the first number that is enough: around it, the order of the pods and the random draws decide.
        for (int enough = 0; enough < 3 && machines.size() < 14; ) {
            machines.add(machine("m" + machines.size(), random));
            boolean simulated =
                    kubernetes.place(machines, workloads, Course.SILENT).pending() == 0;
            assertThat(suffice.test(machines))
                    .as("%d machines", machines.size())
                    .isEqualTo(simulated);
            enough += simulated ? 1 : 0;
        }
    }

    private static MachineSpec machine(String name, RandomStream random) {
        Taint taint = new Taint("own", "", List.of(Taint.Effect.values()).get(random.nextInt(3)));
        return MachineSpec.of(name, Resources.of(3000 + 1000L * random.nextInt(3), 0))
                .in("", "z" + random.nextInt(3), "")
                .tainted(random.nextBoolean(0.05) ? List.of(taint) : List.of());
    }

    private static WorkloadSpec workload(String name, String other, RandomStream random) {
        List<Requirement> own = List.of(new Requirement("app", Operator.IN, List.of(name)));
        List<Requirement> others = List.of(new Requirement("app", Operator.IN, List.of(other)));
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .affinity(new Affinity(
                        List.of(),
                        List.of(),
                        sometimes(new PodTerm(others, ZONE, 0), random),
                        sometimes(new PodTerm(others, HOST, 10), random),
                        sometimes(new PodTerm(others, HOST, 0), random),
                        sometimes(new PodTerm(own, ZONE, 10), random)))
                .spreads(sometimes(new Spread(1, ZONE, random.nextBoolean(0.5), own, 0), random))
                .ports(HostPorts.tcp(sometimes(80, random)))
                .priority(random.nextBoolean(0.02) ? 1 : 0)
                .build();
        ContainerSpec container = ContainerSpec.of(name).requesting(Resources.of(500L * random.nextInt(5), 0));
        return WorkloadSpec.of(name, random.nextInt(6), container)
                .under(terms)
                .as(random.nextBoolean(0.02) ? Kind.STATEFUL : Kind.REPLICATED);
    }

    private static <T> List<T> sometimes(T value, RandomStream random) {
        return random.nextBoolean(0.07) ? List.of(value) : List.of();
    }
}
