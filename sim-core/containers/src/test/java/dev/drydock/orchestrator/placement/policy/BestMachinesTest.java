package dev.drydock.orchestrator.placement.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.placement.MachineFleet;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.random.RandomStream;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tournaments of machines compared with scoring all of them. */
class BestMachinesTest {

    @Property(tries = 100)
    void findsTheFirstMachineWithTheHighestScore(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        MachineFleet fleet = fleet(1 + random.nextInt(12));
        BestMachines.Score score =
                (requests, machine) -> (double) ((fleet.freeCpuMillis(machine) * requests.cpuMillis()) % 4);
        BestMachines machines = new BestMachines(fleet, score);
        for (int i = 0; i < 60; i++) {
            Resources requests = Resources.of(1 + random.nextInt(5), 0);
            int best = -1;
            for (int machine = 0; machine < fleet.size(); machine++) {
                if (fleet.fits(machine, requests)
                        && (best < 0 || score.of(requests, machine) > score.of(requests, best))) {
                    best = machine;
                }
            }
            assertThat(machines.best(requests)).isEqualTo(best);
            if (best >= 0) {
                fleet.place(new Demand("web", i, requests), best);
                machines.changed(best);
            }
            int other = random.nextInt(fleet.size());
            fleet.open(other, random.nextBoolean(0.8));
            machines.changed(other);
        }
    }

    @Test
    void scoresOnlyTheMachinesThatHaveChanged() {
        int[] scored = {0};
        BestMachines machines = new BestMachines(fleet(500), (requests, machine) -> scored[0]++);
        for (int i = 0; i <= 1000; i++) {
            machines.changed(machines.best(Resources.of(1, 0)));
        }
        assertThat(scored[0]).isEqualTo(500 + 1000);
    }

    private static MachineFleet fleet(int size) {
        return new MachineFleet(IntStream.range(0, size)
                .mapToObj(i -> MachineSpec.of("m" + i, Resources.of(20, 0)))
                .toList());
    }
}
