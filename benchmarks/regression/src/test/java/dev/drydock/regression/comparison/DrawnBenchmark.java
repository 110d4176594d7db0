package dev.drydock.regression.comparison;

import dev.drydock.regression.ProcessTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A benchmark whose forks differ by chance, and a true change of its code.
 *
 * @param bytes of an operation before the change
 * @param operations of each thread in a turn
 * @param lucky the share of forks whose optimizing compiler removes an allocation
 * @param removed the share of the bytes that it removes
 * @param cold the share of forks that allocate a tenth more throughout; all allocate more in their first turns
 * @param scatter standard deviation of the bytes of forks, as a share
 * @param burst the share of the bytes that is allocated on top, all in one turn
 * @param burstScatter standard deviation of the bursts of forks, as a share
 * @param spared the share of forks that the change of bytes does not reach
 * @param hitValues number of values of the counter, of which each fork has one
 * @param timeScatter standard deviation of the times of forks, as a share
 * @param size of the change, as a share; negative for a fall
 */
record DrawnBenchmark(
        int seed,
        double bytes,
        int operations,
        int threads,
        double lucky,
        double removed,
        double cold,
        double scatter,
        double burst,
        double burstScatter,
        double spared,
        int hitValues,
        double timeScatter,
        Quantity changed,
        double size) {
    static final String HITS = "hits";

    private static final int TURNS = 6;

    enum Quantity {
        NOTHING,
        BYTES,
        HITS,
        TIME
    }

    static DrawnBenchmark of(int seed) {
        return of(seed, 0, 0, 0.05, 0.2);
    }

    /** Returns a benchmark whose forks are lucky about as often as not. */
    static DrawnBenchmark withTwoLevels(int seed) {
        return of(seed, 0.3, 0.4, 0.5, 0.6);
    }

    private static DrawnBenchmark of(int seed, double... lucky) {
        SplittableRandom random = new SplittableRandom(seed);
        Quantity changed = Quantity.values()[(int) any(random, 0, 0, 1, 1, 1, 1, 2, 3)];
        double size = switch (changed) {
            case BYTES -> any(random, 0.02, 0.02, 0.05, 0.4);
            case TIME -> any(random, 0.1, 0.4, 0.95);
            default -> any(random, 0.1, 0.4);
        };
        return new DrawnBenchmark(
                seed,
                any(random, 24, 400, 10_000, 1_000_000),
                (int) any(random, 5, 200, 20_000, 20_000),
                (int) any(random, 1, 1, 4),
                any(random, lucky),
                any(random, 0.02, 0.08, 0.3),
                any(random, 0, 0, 0.1),
                any(random, 0, 0, 0, 0, 0, 0.001, 0.004, 0.02),
                any(random, 0, 0, 0, 0, 0, 0, 0, 0.5),
                0,
                0,
                (int) any(random, 1, 1, 1, 2, 5),
                any(random, 0.005, 0.015),
                changed,
                changed == Quantity.NOTHING ? 0 : size * any(random, 1, 1, -1));
    }

    /** Returns a benchmark whose lowest turns are steady, but whose bursts differ between forks. */
    static DrawnBenchmark withVaryingBursts(int seed, double scatter) {
        return new DrawnBenchmark(seed, 400, 20_000, 1, 0, 0, 0, 0, 1, scatter, 0, 1, 0.005, Quantity.NOTHING, 0);
    }

    /** Returns a benchmark with a new object that the compiler still removes in some forks. */
    static DrawnBenchmark withSparedForks(int seed) {
        return new DrawnBenchmark(seed, 400, 20_000, 1, 0, 0, 0, 0, 0, 0, 0.17, 1, 0.005, Quantity.BYTES, 0.06);
    }

    /** Returns the same benchmark with a share of its speed. */
    DrawnBenchmark atSpeed(double share) {
        return with(bytes, (int) Math.ceil(share * operations));
    }

    /** Returns the same benchmark with other bytes. */
    DrawnBenchmark withBytes(double other) {
        return with(other, operations);
    }

    private DrawnBenchmark with(double allocated, int done) {
        return new DrawnBenchmark(
                seed,
                allocated,
                done,
                threads,
                lucky,
                removed,
                cold,
                scatter,
                burst,
                burstScatter,
                spared,
                hitValues,
                timeScatter,
                changed,
                size);
    }

    private static double any(SplittableRandom random, double... values) {
        return values[random.nextInt(values.length)];
    }

    /** Returns the sign of the true change of a quantity. */
    int direction(Quantity quantity) {
        return quantity == changed ? (int) Math.signum(size) : 0;
    }

    /** Returns true if the change of a quantity is well beyond the margin that the manual gives for it. */
    boolean isClear(Quantity quantity) {
        return quantity == changed
                && switch (quantity) {
                    case BYTES -> Math.abs(size) * bytes >= 4 && (Math.abs(size) > 0.2 || hasSteadyBytes());
                    case HITS -> hitValues == 1;
                    default -> true;
                };
    }

    /** Returns true if most forks allocate the same, in every turn. */
    boolean hasSteadyBytes() {
        return scatter <= 0.001 && burst == 0 && lucky <= 0.2;
    }

    /** Returns the forks of a build; the same number gives the same forks. */
    Forks forks(boolean withChange, int number) {
        return new Forks(withChange, new SplittableRandom(1_000_003L * seed + 7919L * number + 1).split());
    }

    /** The processes of one build, one after the other. */
    final class Forks {
        private final boolean withChange;
        private final SplittableRandom random;

        private Forks(boolean withChange, SplittableRandom random) {
            this.withChange = withChange;
            this.random = random;
        }

        /** A fork of a comparison. */
        List<ProcessTurn> optimized(int side) {
            double luck = random.nextDouble();
            return turns(side, luck < lucky ? 1 - removed : luck < lucky + cold ? 1.1 : 1, 1, 1, TURNS, 1);
        }

        /** The short fork of --counts, which has no optimizing compiler. */
        List<ProcessTurn> brief() {
            return turns(0, 1, 1, 1, 2, 1);
        }

        /** The long fork of --counts. */
        List<ProcessTurn> lengthy() {
            return turns(0, 1, 5, 15, 1, 0.05);
        }

        private List<ProcessTurn> turns(
                int side, double level, int warmups, int warmupLength, int measured, double measuredLength) {
            double change = spared > 0 && random.nextDouble() < spared ? 1 : factor(Quantity.BYTES);
            double own = bytes * change * level * random.nextGaussian(1, scatter);
            double bursts = burstScatter > 0 ? burst * random.nextGaussian(1, burstScatter) : burst;
            double hits = Math.rint(100 * factor(Quantity.HITS)) + random.nextInt(hitValues);
            double outlier = random.nextInt(20) == 0 ? 1.12 : 1;
            double slowness = factor(Quantity.TIME) * random.nextGaussian(1, timeScatter) * outlier;
            int burstTurn = warmups + random.nextInt(TURNS);
            List<ProcessTurn> turns = new ArrayList<>();
            for (int i = 0; i < warmups + measured; i++) {
                double length = i < warmups ? warmupLength : measuredLength;
                double time = slowness * random.nextGaussian(1, 0.01);
                long done = (long) Math.ceil(length * operations / time);
                double nanos = time * 20e6 / operations;
                double more = (i == 0 ? 1 : i == 1 ? 0.05 : 0)
                        + (length > 1 ? bursts : i == burstTurn && length == 1 ? TURNS * bursts : 0);
                turns.add(new ProcessTurn(
                        side,
                        i < warmups,
                        done * threads,
                        nanos,
                        nanos,
                        Double.NaN,
                        own * (1 + more),
                        Map.of(HITS, hits),
                        false,
                        Map.of(),
                        0,
                        threads,
                        own * (1 + more)));
            }
            return turns;
        }

        private double factor(Quantity quantity) {
            return withChange && quantity == changed ? 1 + size : 1;
        }
    }
}
