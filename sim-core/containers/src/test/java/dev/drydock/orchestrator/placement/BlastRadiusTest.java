package dev.drydock.orchestrator.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.orchestrator.placement.BlastRadius.Loss;
import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.orchestrator.placement.policy.WorstFit;
import dev.drydock.orchestrator.swarm.SwarmFactory;
import dev.drydock.orchestrator.swarm.SwarmSpec;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.machine.RegistrySpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Losses with machines and zones, quality of packing, and duration of recovery. */
class BlastRadiusTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Resources CAPACITY = Resources.of(4000, 4000);
    private static final List<MachineSpec> MACHINES = List.of(
            MachineSpec.of("m1", CAPACITY).in("r", "a", ""),
            MachineSpec.of("m2", CAPACITY).in("r", "a", ""),
            MachineSpec.of("m3", CAPACITY).in("r", "b", ""));

    private static WorkloadSpec workload(String name, Kind kind, int replicas, long each) {
        return new WorkloadSpec(
                name,
                kind,
                replicas,
                List.of(ContainerSpec.of(name).requesting(Resources.of(each, each))),
                List.of(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private static PlacedReplica replica(String group, int replica, long each, int machine) {
        return new PlacedReplica(new Demand(group, replica, Resources.of(each, each)), machine);
    }

    @Test
    void aZoneThatHoldsAMajorityComesFirst() {
        List<WorkloadSpec> workloads =
                List.of(workload("etcd", Kind.STATEFUL, 3, 1000), workload("web", Kind.REPLICATED, 2, 3000));
        ContainerLayout layout = new ContainerLayout(
                MACHINES,
                List.of(
                        replica("etcd", 0, 1000, 0),
                        replica("etcd", 1, 1000, 1),
                        replica("etcd", 2, 1000, 2),
                        replica("web", 0, 3000, 2),
                        replica("web", 1, 3000, ContainerLayout.NOWHERE)));
        List<Loss> losses = BlastRadius.of(layout, workloads, List.of(), Optional.empty());
        assertThat(losses).hasSize(3 + 2 + 1);
        Loss region = losses.get(0);
        assertThat(region.domain().kind()).isEqualTo(Domain.Kind.REGION);
        Loss zone = losses.get(1);
        assertThat(zone.domain().name()).isEqualTo("r/a");
        assertThat(zone.quorumLost()).containsExactly("etcd");
        assertThat(zone.down()).isEmpty();
        assertThat(zone.cpuShare()).isEqualTo(2 / 3.0, within(1e-9));
        assertThat(zone.unplaceable()).as("m3 is full").isEqualTo(2);
        Loss third = losses.stream()
                .filter(loss -> loss.domain().name().equals("m3"))
                .findFirst()
                .orElseThrow();
        assertThat(third.down()).containsExactly("web");
        assertThat(third.quorumLost()).isEmpty();
        assertThat(third.lost()).containsEntry("etcd", 1).containsEntry("web", 1);
        assertThat(third.unplaceable()).isZero();
    }

    @Test
    void figuresOfPacking() {
        ContainerLayout layout = new ContainerLayout(
                MACHINES,
                List.of(
                        replica("a", 0, 3000, 0),
                        replica("b", 0, 1000, 0),
                        replica("a", 1, 3000, 1),
                        replica("a", 2, 3000, ContainerLayout.NOWHERE),
                        replica("b", 1, 1000, ContainerLayout.NOWHERE)));
        Packing packing = Packing.of(layout);
        assertThat(packing.placed()).isEqualTo(3);
        assertThat(packing.pending()).isEqualTo(2);
        assertThat(packing.machinesUsed()).isEqualTo(2);
        assertThat(packing.cpuUse()).isEqualTo(7 / 8.0, within(1e-9));
        assertThat(packing.fragmentation())
                .as("3 of 5 do not fit into what m2 has free")
                .isEqualTo(0.6, within(1e-9));
        assertThat(packing.imbalance()).as("of 1, 3/4, 0").isEqualTo(Math.sqrt(1.5625 / 3 - 49 / 144.0), within(1e-9));
    }

    /** Compose starts containers on its machine even if they do not fit. */
    @Test
    void figuresOfAnOverbookedMachine() {
        ContainerLayout layout =
                new ContainerLayout(MACHINES, List.of(replica("a", 0, 3000, 0), replica("a", 1, 3000, 0)));
        Packing packing = Packing.of(layout);
        assertThat(packing.pending()).isZero();
        assertThat(packing.cpuUse()).isEqualTo(1.5, within(1e-9));
        assertThat(packing.fragmentation()).isBetween(0.0, 1.0);
        List<WorkloadSpec> workloads = List.of(workload("a", Kind.REPLICATED, 2, 3000));
        assertThat(BlastRadius.of(layout, workloads, List.of(), Optional.empty()))
                .filteredOn(loss -> loss.domain().name().equals("m1"))
                .singleElement()
                .satisfies(loss -> assertThat(loss.unplaceable()).isZero());
    }

    @Test
    void needsAsManyMachinesAsTheSchedulerTakes() {
        List<WorkloadSpec> workloads = List.of(workload("a", Kind.REPLICATED, 5, 3000));
        PolicyScheduler scheduler =
                new PolicyScheduler(new PlacementSpec<>(new WorstFit(), new WorstFit().defaults()), 1);
        assertThat(MachinesNeeded.of(scheduler.suffice(workloads), MACHINES, workloads, 1, 100))
                .hasValue(5);
        assertThat(MachinesNeeded.of(scheduler.suffice(workloads), MACHINES, workloads, 1, 4))
                .isEmpty();
        assertThat(MachinesNeeded.lowerBound(MACHINES, workloads)).isEqualTo(5);
    }

    @Test
    void aPolicysRecoveryIsWhatItsRulePredicts() {
        List<WorkloadSpec> workloads = List.of(workload("web", Kind.REPLICATED, 3, 1000));
        PlacementTerms terms = PlacementTerms.DEFAULT;
        CrashTrial trial = new CrashTrial(
                new MachinesSpec(MACHINES, RegistrySpec.UNLIMITED, List.of()),
                PlacementOrchestrator.factory(new PlacementSpec<>(new WorstFit(), new WorstFit().defaults()), terms),
                workloads,
                60 * SECOND);
        Map<String, CrashTrial.Outcome> outcomes = trial.run(Domain.of(MACHINES).get(0), 3);
        RecoveryRule.Span span = RecoveryRule.placement(terms).span(workloads.get(0));
        assertThat(outcomes.get("web").lost()).isEqualTo(1);
        assertThat(outcomes.get("web").whole().orElseThrow())
                .isBetween(span.lowNanos() - SECOND / 10, span.highNanos() + SECOND / 10);
        assertThat(outcomes.get("web").majority()).hasValue(0);
    }

    /** On a real Swarm, a killed node is down after 10 to 15.5 s; all tasks were back after 17.5 s. */
    @Test
    void swarmsRecoveryIsWithinWhatItsRulePredicts() {
        List<WorkloadSpec> workloads = List.of(workload("web", Kind.REPLICATED, 3, 1000));
        SwarmFactory swarm = new SwarmFactory(SwarmSpec.DEFAULTS);
        CrashTrial trial = new CrashTrial(
                new MachinesSpec(MACHINES, RegistrySpec.UNLIMITED, List.of()), swarm, workloads, 60 * SECOND);
        RecoveryRule.Span span = RecoveryRule.swarm(
                        swarm.spec().heartbeat(),
                        swarm.spec().jitter(),
                        swarm.spec().grace())
                .span(workloads.get(0));
        for (int seed = 1; seed <= 5; seed++) {
            long whole = trial.run(Domain.of(MACHINES).get(2), seed)
                    .get("web")
                    .whole()
                    .orElseThrow();
            assertThat(whole).isBetween(span.lowNanos() - SECOND / 2, span.highNanos() + SECOND / 2);
        }
        ContainerLayout layout = new OrchestratorScheduler(swarm, 1).place(MACHINES, workloads, Course.SILENT);
        assertThat(layout.pending()).isZero();
        assertThat(layout.replicas().stream().map(PlacedReplica::machine)).containsExactlyInAnyOrder(0, 1, 2);
    }
}
