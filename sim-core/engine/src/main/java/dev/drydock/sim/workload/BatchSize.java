package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.RandomStream;
import org.apache.commons.math3.util.FastMath;

/** Number of requests that arrive together. */
@About(value = "a batch size", example = "4, { min: 1, max: 7 } or { geometric: 5 }")
public sealed interface BatchSize {

    /** Draws one, at least 1. */
    int draw(RandomStream random);

    /** The mean. */
    double mean();

    /** Always the same number. */
    record Fixed(@Range(min = 1, max = MOST) int count) implements BatchSize {
        public Fixed {
            Bounds.check(Fixed.class, count);
        }

        @Override
        public int draw(RandomStream random) {
            return count;
        }

        @Override
        public double mean() {
            return count;
        }
    }

    /** Every number from min to max with the same probability, both included. */
    record Uniform(
            @About(value = "The smallest batch.", example = "1") @Range(min = 1, max = MOST)
            int min,

            @About(value = "The largest batch.", example = "7") @Range(min = 1, max = MOST)
            int max)
            implements BatchSize {
        public Uniform {
            Bounds.check(Uniform.class, min, max);
            if (min > max) {
                throw new IllegalArgumentException("min must be at most max, which is " + max + ", not " + min);
            }
        }

        @Override
        public int draw(RandomStream random) {
            return min + random.nextInt(max - min + 1);
        }

        @Override
        public double mean() {
            return (min + (double) max) / 2;
        }
    }

    /** Geometric: after each arrival another follows with the same probability. */
    @About(value = "Geometrically distributed, with this mean.", key = "geometric", example = "5")
    record Geometric(@Range(min = 1, max = MOST) double mean) implements BatchSize {
        public Geometric {
            Bounds.check(Geometric.class, mean);
        }

        /** Inverts the distribution function: an exponential time in steps of which each ends it with probability 1/mean. */
        @Override
        public int draw(RandomStream random) {
            if (mean == 1) {
                return 1;
            }
            double steps = random.nextExponential() / -FastMath.log1p(-1 / mean);
            return 1 + (int) Math.min(MOST * 1000L, (long) steps);
        }
    }

    /** The largest batch. */
    int MOST = 1_000_000;
}
