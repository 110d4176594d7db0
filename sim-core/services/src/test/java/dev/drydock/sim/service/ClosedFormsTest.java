package dev.drydock.sim.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.engine.server.Discipline;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Mean times of the disciplines against what queueing theory says, in units of the mean work. At a load of 0.7 the mean of
 * 400,000 times at M/M/1 is known to 2 % (95 %); those of the others vary less or not much more.
 */
@Tag("simulation")
class ClosedFormsTest {
    private static final int JOBS = 400_000;
    private static final double LOAD = 0.7;
    private static final long MEAN = 1_000_000;

    /** Returns the mean sojourn times divided by the mean work, by class. */
    private static double[] sojourns(Discipline discipline, int cores, Distribution work) {
        RandomStream random = new RandomStream(7);
        long[] arrived = new long[JOBS];
        double[] sums = new double[2];
        int[] counts = new int[2];
        int[] priorities = new int[JOBS];
        Lab lab = new Lab(1, Lab.one(discipline, cores), (tag, how, now) -> {
            sums[priorities[tag]] += now - arrived[tag];
            counts[priorities[tag]]++;
        });
        for (int tag = 0; tag < JOBS; tag++) {
            lab.simulation.runFor(Math.round(random.nextExponential() * MEAN / (LOAD * cores)));
            arrived[tag] = lab.simulation.now();
            priorities[tag] = random.nextInt(2);
            lab.arrive(tag, work.sample(random), priorities[tag]);
        }
        lab.simulation.run();
        assertThat(counts[0] + counts[1]).isEqualTo(JOBS);
        return new double[] {(sums[0] + sums[1]) / JOBS / MEAN, sums[0] / counts[0] / MEAN, sums[1] / counts[1] / MEAN};
    }

    private static double mean(Discipline discipline, int cores, Distribution work) {
        return sojourns(discipline, cores, work)[0];
    }

    private static final Distribution EXPONENTIAL = Distribution.exponential(MEAN);
    private static final Distribution CONSTANT = Distribution.constant(MEAN);
    /** Squared coefficient of variation e - 1; its mean is exp(mu + 1/2). */
    private static final Distribution LOGNORMAL = Distribution.lognormalOfLog(Math.log(MEAN) - 0.5, 1);

    @Test
    void oneQueueForThreeCoresIsErlangC() {
        // C(3, 2.1) = 0.4923; Wq = C / (c - a).
        double a = 3 * LOAD;
        double last = a * a * a / 6 * 3 / (3 - a);
        double wait = last / (1 + a + a * a / 2 + last) / (3 - a);
        assertThat(mean(Discipline.FIFO, 3, EXPONENTIAL)).isCloseTo(1 + wait, withinPercentage(2));
    }

    @Test
    void firstInFirstOutIsPollaczekAndKhinchine() {
        assertThat(mean(Discipline.FIFO, 1, CONSTANT)).isCloseTo(1 + LOAD / 2 / (1 - LOAD), withinPercentage(2));
        assertThat(mean(Discipline.FIFO, 1, LOGNORMAL))
                .isCloseTo(1 + LOAD * Math.E / 2 / (1 - LOAD), withinPercentage(6));
    }

    @Test
    void lastInFirstOutHasTheMeanOfFirstInFirstOut() {
        assertThat(mean(Discipline.LIFO, 1, EXPONENTIAL)).isCloseTo(1 / (1 - LOAD), withinPercentage(3));
        assertThat(mean(Discipline.LIFO, 1, CONSTANT)).isCloseTo(1 + LOAD / 2 / (1 - LOAD), withinPercentage(3));
    }

    @Test
    void processorSharingIsInsensitiveToTheDistributionOfWork() {
        for (Distribution work : new Distribution[] {EXPONENTIAL, CONSTANT, LOGNORMAL}) {
            assertThat(mean(Discipline.PROCESSOR_SHARING, 1, work)).isCloseTo(1 / (1 - LOAD), withinPercentage(3));
        }
    }

    @Test
    void processorSharingOfSeveralCoresHasTheMeanOfOneQueueWhereWorkIsExponential() {
        assertThat(mean(Discipline.PROCESSOR_SHARING, 3, EXPONENTIAL))
                .isCloseTo(mean(Discipline.FIFO, 3, EXPONENTIAL), withinPercentage(3));
    }

    @Test
    void preemptiveLastInFirstOutIsInsensitiveToo() {
        for (Distribution work : new Distribution[] {EXPONENTIAL, CONSTANT, LOGNORMAL}) {
            assertThat(mean(Discipline.PREEMPTIVE_LIFO, 1, work)).isCloseTo(1 / (1 - LOAD), withinPercentage(4));
        }
    }

    @Test
    void prioritiesWaitAsCobhamSays() {
        // Two classes of half the load each: W0 / (1 - s1) and W0 / ((1 - s1)(1 - s2)), W0 = load for exponential work.
        double[] sojourns = sojourns(Discipline.PRIORITY, 1, EXPONENTIAL);
        double first = LOAD / (1 - LOAD / 2);
        assertThat(sojourns[1]).isCloseTo(1 + first, withinPercentage(2));
        assertThat(sojourns[2]).isCloseTo(1 + first / (1 - LOAD), withinPercentage(4));
    }

    @Test
    void theShortestRemainingTimeFirstIsAsSchrageAndMillerSay() {
        assertThat(mean(Discipline.SRPT, 1, EXPONENTIAL)).isCloseTo(srpt(), withinPercentage(2));
    }

    /**
     * The mean over x of: the integral from 0 to x of dt / (1 - load(t)), and load * (m2(x) + x^2 (1 - F(x))) / 2 / (1 -
     * load(x))^2, where m2(x) and load(x) count jobs shorter than x.
     */
    private static double srpt() {
        double step = 1e-3;
        double mean = 0;
        double residence = 0;
        for (double x = step / 2; x < 40; x += step) {
            double tail = Math.exp(-x);
            double load = LOAD * (1 - tail * (1 + x));
            double secondMoment = 2 - tail * (x * x + 2 * x + 2);
            double wait = LOAD * (secondMoment + x * x * tail) / 2 / ((1 - load) * (1 - load));
            mean += (wait + residence + step / 2 / (1 - load)) * tail * step;
            residence += step / (1 - load);
        }
        return mean;
    }
}
