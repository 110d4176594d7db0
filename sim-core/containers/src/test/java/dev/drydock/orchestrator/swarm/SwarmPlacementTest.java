package dev.drydock.orchestrator.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpecBuilder;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The answers of the scheduler alone compared with those of the whole simulated Swarm. */
class SwarmPlacementTest {

    @Property(tries = 60)
    void machinesSufficeIfTheSimulationLeavesNothingPending(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        List<WorkloadSpec> workloads = new ArrayList<>();
        for (int left = 3 + random.nextInt(8); left > 0; left--) {
            workloads.add(workload("w" + left, random));
        }
        SwarmPlacement swarm = new SwarmPlacement(new SwarmFactory(SwarmSpec.DEFAULTS), seed);
        Predicate<List<MachineSpec>> suffice = swarm.suffice(workloads);
        List<MachineSpec> machines = new ArrayList<>();
        // Goes on beyond the first number that is enough: around it, the random draws decide.
        for (int enough = 0; enough < 3 && machines.size() < 14; ) {
            machines.add(MachineSpec.of("m" + machines.size(), Resources.of(3000 + 1000L * random.nextInt(3), 0))
                    .in("", "z" + random.nextInt(3), ""));
            boolean simulated = swarm.place(machines, workloads, Course.SILENT).pending() == 0;
            assertThat(suffice.test(machines))
                    .as("%d machines", machines.size())
                    .isEqualTo(simulated);
            enough += simulated ? 1 : 0;
        }
    }

    private static WorkloadSpec workload(String name, RandomStream random) {
        boolean global = random.nextBoolean(0.1);
        Resources requests = Resources.of((global ? 200L : 500L) * random.nextInt(5), 0);
        List<String> constraints = List.of("node.labels.zone != z0", "node.role == worker");
        SwarmTerms terms = SwarmTermsBuilder.builder(SwarmTerms.DEFAULT)
                .constraints(constraints.stream()
                        .filter(each -> random.nextBoolean(0.15))
                        .toList())
                .spreadOver(random.nextBoolean(0.3) ? List.of("node.labels.zone", "node.labels.hostname") : List.of())
                .maxReplicasPerNode(random.nextBoolean(0.2) ? 1 : 0)
                .ports(random.nextBoolean(0.1) ? HostPorts.tcp(List.of(80)) : HostPorts.NONE)
                .build();
        WorkloadSpec spec =
                WorkloadSpec.of(name, random.nextInt(6), ContainerSpec.of(name).requesting(requests));
        return WorkloadSpecBuilder.builder(spec.under(terms))
                .kind(global ? WorkloadSpec.Kind.GLOBAL : WorkloadSpec.Kind.REPLICATED)
                .build();
    }
}
