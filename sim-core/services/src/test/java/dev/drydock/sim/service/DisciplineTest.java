package dev.drydock.sim.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.DisciplineOracle.Job;
import dev.drydock.sim.service.server.HeldJobs;
import dev.drydock.sim.service.server.SimServer;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/**
 * Every discipline compared with its definition: jobs arrive at random times, and the speed changes at random times,
 * sometimes to 0. Equal times of completion imply that no core idles while a job waits, that each job gets its work
 * whatever interrupts it, and that a change of speed preserves the remaining work.
 */
class DisciplineTest {
    private static final int JOBS = 40;
    private static final long MEAN = 1_000_000;
    /** Each rescheduling may round by half a nanosecond of work, at a speed of down to a tenth. */
    private static final double ROUNDING = 2_000;

    @Property(tries = 300)
    @Tag("simulation")
    void endsEachJobWhenItsDefinitionSays(
            @ForAll long seed, @ForAll Discipline discipline, @ForAll @IntRange(min = 1, max = 4) int cores) {
        RandomStream random = new RandomStream(seed);
        long[] ended = new long[JOBS];
        Lab lab = new Lab(seed, Lab.one(discipline, cores), (tag, how, now) -> {
            assertThat(how).isEqualTo(Ended.OK);
            ended[tag] = now;
        });
        DisciplineOracle oracle = new DisciplineOracle(discipline, cores);
        List<Job> jobs = new ArrayList<>();
        long time = 0;
        for (int tag = 0; tag < JOBS; tag++) {
            time += 1 + (long) (random.nextExponential() * MEAN / cores);
            lab.simulation.runUntil(time);
            oracle.until((double) time);
            if (random.nextInt(4) == 0) {
                double share = random.nextInt(5) == 0 ? 0 : 0.1 + 2 * random.nextDouble();
                lab.server().share(share);
                oracle.rate(share);
            }
            long work = 1 + (long) (random.nextExponential() * MEAN);
            Job job = new Job(tag, random.nextInt(3), (double) time, (double) work);
            jobs.add(job);
            lab.arrive(tag, work, job.priority);
            oracle.arrive(job);
            assertThat((double) lab.server().workLeft() * cores).isCloseTo(oracle.workLeft(), within(ROUNDING));
        }
        lab.server().share(1);
        oracle.rate(1);
        lab.simulation.runUntil(time + 1_000 * MEAN);
        oracle.until((double) (time + 1_000 * MEAN));
        for (Job job : jobs) {
            assertThat((double) ended[job.tag]).as("job %d", job.tag).isCloseTo(job.finished, within(ROUNDING));
        }
        assertThat(lab.server().busyArea()).isCloseTo(oracle.busyArea, within(JOBS * ROUNDING));
        double waits = jobs.stream()
                .mapToDouble(job -> job.finished - job.arrived - job.onCore)
                .sum();
        assertThat(lab.stats.waiting().getMean() * JOBS).isCloseTo(waits, within(0.01 * waits + JOBS * ROUNDING));
        assertThat(lab.server().present()).isZero();
        assertThat(lab.service.servers.jobs().size()).isZero();
    }

    @Property(tries = 200)
    void whatIsWithdrawnLeavesTheOthersTheirWork(
            @ForAll long seed, @ForAll Discipline discipline, @ForAll @IntRange(min = 1, max = 3) int cores) {
        RandomStream random = new RandomStream(seed);
        int[] over = {0};
        int withdrawn = 0;
        Lab lab = new Lab(seed, Lab.one(discipline, cores), (tag, how, now) -> over[0]++);
        double[] done = {0};
        double given = 0;
        for (int tag = 0; tag < JOBS; tag++) {
            lab.simulation.runFor(1 + (long) (random.nextExponential() * MEAN / cores));
            long work = 1 + (long) (random.nextExponential() * MEAN);
            given += work;
            lab.arrive(tag, work, random.nextInt(3));
            if (random.nextInt(3) == 0 && lab.server().present() > 0) {
                withdrawSome(lab, random, done);
                withdrawn++;
            }
        }
        given -= done[0];
        lab.simulation.run();
        assertThat(over[0]).isEqualTo(JOBS - withdrawn);
        SimServer server = lab.server();
        assertThat(server.present()).isZero();
        assertThat(server.busy()).isZero();
        assertThat(server.workLeft()).isZero();
        assertThat(server.taken()).isEqualTo(server.departed()).isEqualTo(JOBS);
        assertThat(server.busyArea()).isCloseTo(given, within(JOBS * ROUNDING));
    }

    /** Withdraws one job and adds its unfinished work to the total. */
    private static void withdrawSome(Lab lab, RandomStream random, double[] notDone) {
        List<dev.drydock.sim.service.server.Job> here = HeldJobs.among(lab.service.servers.jobs(), JOBS);
        double before = HeldJobs.work(lab.server());
        assertThat(lab.server().withdraw(here.get(random.nextInt(here.size())))).isTrue();
        notDone[0] += before - HeldJobs.work(lab.server());
    }
}
