package dev.drydock.sim.processor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The three rules, in cases that can be worked out by hand. */
class ProcessorTest {
    private static final long MS = 1_000_000L;

    private final Simulation simulation = new Simulation(1);
    /** When each piece of work ended, in milliseconds. */
    private final List<Double> ends = new ArrayList<>();

    private static ControlGroup limited(Processor processor, long cpuMillis) {
        return processor.add(1024, Optional.of(new CpuQuota(cpuMillis * MS / 10, 100 * MS, 100 * MS)));
    }

    private void compute(ControlGroup group, long atMillis, long workMillis) {
        simulation
                .timer(() -> {
                    group.threads(1);
                    Computation ending = (kind, argument, payload) -> {
                        group.threads(-1);
                        ends.add(Math.round(simulation.now() / 1e3) / 1e3);
                    };
                    group.schedule(ending, workMillis * MS, 0, 0, null);
                })
                .arm(atMillis * MS);
    }

    @Test
    void theCountersOfAnIdleGroupStandStill() {
        Simulation own = new Simulation(1);
        ControlGroup group = new Processor(own, 1_000).add(1, Optional.of(new CpuQuota(3_000, 10_000, 4_000)));
        var random = own.stream("test");
        int threads = 0;
        int idle = 0;
        for (int step = 0; step < 2_000; step++) {
            long then = own.now();
            CpuUse before = group.use();
            if (random.nextBoolean(0.1)) {
                int change = threads == 0 ? 2 : -2;
                threads += change;
                group.threads(change);
            }
            own.runFor(1_000L * random.nextInt(8));
            if (group.isIdleSince(then)) {
                idle++;
                assertThat(group.use()).isEqualTo(before);
            }
        }
        assertThat(idle).isGreaterThan(100);
    }

    @Test
    void workWithinTheQuotaRunsAtFullSpeed() {
        ControlGroup group = limited(new Processor(simulation, 4000), 200);
        compute(group, 30, 10);
        compute(group, 50, 10);
        simulation.run();

        assertThat(ends).containsExactly(40.0, 60.0);
        assertThat(group.use().throttledNanos()).isZero();
    }

    @Test
    void aContainerStopsUntilTheNextPeriodAndUnusedQuotaIsLost() {
        ControlGroup group = limited(new Processor(simulation, 4000), 200);
        compute(group, 1000, 50);
        simulation.runUntil(5000 * MS);

        assertThat(ends).containsExactly(1210.0);
        // Three periods with work, and the idle one after them.
        assertThat(group.use()).isEqualTo(new CpuUse(50.0 * MS, 160 * MS, 0, 4, 2));
    }

    @Test
    void aThreadThatComesJustAsAPeriodEndsDoesNotProlongTheStop() {
        ControlGroup group = limited(new Processor(simulation, 4000), 200);
        compute(group, 0, 25);
        compute(group, 100, 5);
        simulation.run();
        assertThat(ends).containsExactly(105.0, 105.0);
    }

    @Test
    void threadsUseTheQuotaUpTogether() {
        ControlGroup group = limited(new Processor(simulation, 8000), 1000);
        for (int thread = 0; thread < 8; thread++) {
            compute(group, 0, 20);
        }
        simulation.run();

        assertThat(ends).hasSize(8).containsOnly(107.5);
    }

    @Test
    void oneThreadNeverReachesALimitOfOneCore() {
        ControlGroup group = limited(new Processor(simulation, 4000), 1000);
        compute(group, 17, 60_000);
        simulation.run();

        assertThat(ends).containsExactly(60_017.0);
        assertThat(group.use().throttledPeriods()).isZero();
        assertThat(simulation.events()).as("periods need no events").isEqualTo(2);
    }

    @Test
    void containersShareShortCoresByWeightAndThreadsEqually() {
        Processor processor = new Processor(simulation, 1000);
        ControlGroup large = processor.add(3072, Optional.empty());
        ControlGroup small = processor.add(1024, Optional.empty());
        compute(large, 0, 30);
        compute(small, 0, 10);
        compute(small, 0, 10);
        simulation.run();

        assertThat(ends).containsExactly(40.0, 50.0, 50.0);
        assertThat(large.use().starvedNanos()).isCloseTo(10.0 * MS, within(10.0));
    }

    @Test
    void aThrottledContainerLeavesItsCoresToTheOthers() {
        Processor processor = new Processor(simulation, 1000);
        limited(processor, 100).steadyUse(1000);
        compute(processor.add(1024, Optional.empty()), 0, 50);
        simulation.runUntil(1000 * MS);

        assertThat(ends).containsExactly(60.0);
    }

    @Test
    void aContainerWhoseWorkIsCancelledWhileThrottledIsReleasedOnABusyMachine() {
        Processor processor = new Processor(simulation, 1000);
        processor.add(1024, Optional.empty()).steadyUse(2000);
        ControlGroup group = limited(processor, 100);
        group.threads(1);
        simulation.timer(() -> group.threads(-1)).arm(50 * MS);
        simulation.runUntil(1000 * MS);

        assertThat(group.isThrottled()).isFalse();
        assertThat(group.use().throttledNanos()).isEqualTo(80 * MS);
    }

    @Test
    void aThreadNeverGetsMoreThanACore() {
        Processor processor = new Processor(simulation, 2000);
        compute(processor.add(100_000, Optional.empty()), 0, 10);
        ControlGroup other = processor.add(2, Optional.empty());
        compute(other, 0, 10);
        compute(other, 0, 10);
        simulation.run();

        assertThat(ends).containsExactly(10.0, 15.0, 15.0);
    }

    @Test
    void timersCanBeMovedAndCancelled() {
        ControlGroup group = new Processor(simulation, 500).add(1024, Optional.empty());
        List<String> fired = new ArrayList<>();
        List<Timer> timers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            timers.add(group.timer((kind, number, none) -> fired.add(number + "@" + simulation.now()), 0, i));
            timers.get(i).arm(10L * (i + 1));
        }
        group.threads(1);
        timers.get(0).arm(45);
        timers.get(4).arm(5);
        timers.get(2).cancel();
        simulation.run();

        assertThat(fired).containsExactly("4@10", "1@40", "3@80", "0@90");
    }
}
