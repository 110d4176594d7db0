package dev.drydock.orchestrator.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.record.Verdict;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.CpuQuota;
import dev.drydock.sim.processor.Processor;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Seeded mistakes of the scheduler, each of which must break the law. Two containers of four threads share two cores. */
class CpuLawTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private final Simulation simulation = new Simulation(1);
    private final Processor twoCores = new Processor(simulation, 2_000);
    private Consumer<ControlGroup> everyReading = group -> {};

    private static Optional<CpuQuota> quota(long millis, long periodMillis) {
        return Optional.of(new CpuQuota(millis * MILLI, periodMillis * MILLI, 37 * MILLI));
    }

    /** The threads compute in the last seconds of a minute. */
    private Verdict verdict(long limitMillis, int busySeconds, Supplier<ControlGroup> groups) {
        MachinesSpec park = MachinesSpec.of(List.of(MachineSpec.of("m1", Resources.of(2_000, 0))));
        ContainerSpec web = ContainerSpec.of("web").limited(Resources.of(limitMillis, 0));
        Machines machines = new Machines(park.machines());
        Docker docker = new Docker(simulation, machines, park.registry());
        CpuMeter meter = new CpuMeter(
                simulation,
                machines,
                new DeploymentSpec(
                        park,
                        OrchestratorFactory.of("none", (world, workloads) -> null),
                        List.of(WorkloadSpec.of("web", 2, web)),
                        List.of(),
                        MeasureSpec.lasting(60 * SECOND)));
        List<ControlGroup> both = List.of(groups.get(), groups.get());
        for (ControlGroup group : both) {
            Container container = docker.create(0, web, new ContainerListener() {});
            meter.grouped(container, group);
        }
        meter.markWarmup();
        for (long now = 0; now < 60 * SECOND; now += meter.intervalNanos()) {
            meter.read();
            both.forEach(everyReading);
            if (now == (60 - busySeconds) * SECOND) {
                both.forEach(group -> group.threads(4));
            }
            simulation.runFor(meter.intervalNanos());
        }
        meter.markEnd();
        return meter.verdicts().getFirst();
    }

    private static void assertBroken(Verdict verdict, String how) {
        assertThat(verdict.status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(verdict.detail()).matches(how);
    }

    @Test
    void itHoldsOnAMachineThatIsFull() {
        Verdict verdict = verdict(0, 60, () -> twoCores.add(1, Optional.empty()));

        assertThat(verdict.status()).isEqualTo(Verdict.Status.HELD);
        assertThat(verdict.detail()).endsWith("(2 containers)");
    }

    @Test
    void itHoldsForContainersThatUseUpEveryQuota() {
        assertThat(verdict(500, 60, () -> twoCores.add(1, quota(50, 100))).status())
                .isEqualTo(Verdict.Status.HELD);
    }

    @Test
    void eachContainerGetsAllCoresForOneSecond() {
        assertBroken(
                verdict(0, 1, () -> new Processor(simulation, 2_000).add(1, Optional.empty())),
                "machine m1 used 2.00 s of CPU time in 500 ms, but its cores allow 1.00 s");
    }

    @Test
    void theMachineHasOnePercentTooMuch() {
        Processor generous = new Processor(simulation, 2_020);

        assertBroken(verdict(0, 60, () -> generous.add(1, Optional.empty())), "machine m1 used .*");
    }

    @Test
    void theLimitIsForgottenForOneSecond() {
        assertBroken(
                verdict(500, 1, () -> twoCores.add(1, Optional.empty())),
                "a container of web used 500 ms of CPU time in 500 ms, but its quota allows 300 ms");
    }

    @Test
    void theQuotaIsTwoPercentTooLarge() {
        assertBroken(verdict(500, 60, () -> twoCores.add(1, quota(51, 100))), "a container of web used .*");
    }

    @Test
    void workIsCompletedWithoutAnyThread() {
        everyReading = group -> {
            if (simulation.now() == 30 * SECOND) {
                group.completed(1e9);
            }
        };
        assertBroken(verdict(500, 0, () -> twoCores.add(1, quota(50, 100))), "a container of web completed work .*");
    }

    @Test
    void unusedQuotaIsSavedUp() {
        assertBroken(verdict(500, 10, () -> twoCores.add(1, quota(1_000, 2_000))), "a container of web used .*");
    }
}
