package dev.drydock.orchestrator.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.placement.ContainerLayout.PlacedReplica;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Number of calls of the scheduler, and the result. */
class MachinesNeededTest {
    private static final List<MachineSpec> MACHINES =
            Collections.nCopies(100, MachineSpec.of("m", Resources.of(16_000, 64L << 30)));

    /** Places everything on at least this number of machines, and nothing on fewer. */
    private static final class From implements Scheduler {
        private final int enough;
        private final List<Integer> tried = new ArrayList<>();

        From(int enough) {
            this.enough = enough;
        }

        @Override
        public ContainerLayout place(List<MachineSpec> machines, List<WorkloadSpec> workloads, Course course) {
            tried.add(machines.size());
            int machine = machines.size() < enough ? ContainerLayout.NOWHERE : 0;
            return new ContainerLayout(
                    machines, List.of(new PlacedReplica(new Demand("a", 0, Resources.NONE), machine)));
        }
    }

    private static List<WorkloadSpec> replicas(int count) {
        return List.of(WorkloadSpec.of("a", count, ContainerSpec.of("a")));
    }

    @Test
    void fewReplicasAreTriedOnEachNumberOfMachines() {
        From scheduler = new From(40);
        assertThat(MachinesNeeded.of(scheduler.suffice(replicas(10)), MACHINES, replicas(10), 1, 1000))
                .hasValue(40);
        assertThat(scheduler.tried).hasSize(40);
    }

    @Test
    void manyReplicasAreTriedAFewTimes() {
        for (int enough : List.of(1, 3, 40, 99, 100, 101, 600, 1000)) {
            From scheduler = new From(enough);
            assertThat(MachinesNeeded.of(scheduler.suffice(replicas(5000)), MACHINES, replicas(5000), 1, 1000))
                    .hasValue(enough);
            assertThat(scheduler.tried).hasSizeLessThan(20);
        }
        From never = new From(1001);
        assertThat(MachinesNeeded.of(never.suffice(replicas(5000)), MACHINES, replicas(5000), 1, 1000))
                .isEmpty();
        assertThat(never.tried).hasSizeLessThan(10);
    }

    @Test
    void numbersThatAreKnownNotToDoAreNotTried() {
        From scheduler = new From(46);
        assertThat(MachinesNeeded.of(scheduler.suffice(replicas(5000)), MACHINES, replicas(5000), 46, 1000))
                .hasValue(46);
        assertThat(scheduler.tried).containsExactly(46);
    }
}
