package dev.drydock.scenario;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.List;

/** A distribution of times as written in a scenario file. Times are in nanoseconds, at least 0. */
public sealed interface TimeShape {

    /** A constant time: {@code 5ms}. */
    record Constant(long nanos) implements TimeShape {}

    /** Uniform between two times: {@code 30ms..40ms}. */
    record Uniform(long minNanos, long maxNanos) implements TimeShape {
        public Uniform {
            if (maxNanos < minNanos) {
                throw new IllegalArgumentException("a range must be ascending");
            }
        }
    }

    @About(value = "Exponential, by its mean.", key = "exponential", example = "5ms")
    record Exponential(long meanNanos) implements TimeShape {}

    @About(value = "Erlang: a sum of exponential times.", key = "erlang", example = "{ k: 4, mean: 10ms }")
    record Erlang(
            @About(value = "Number of exponential times in the sum.", example = "4") @Range(min = 1)
            int k,

            @About(value = "The mean of the sum.", example = "10ms")
            long meanNanos)
            implements TimeShape {}

    /** Two phases with balanced means. */
    @About(
            value = "Hyperexponential: exponential with one of several means.",
            key = "hyperexponential",
            example = "{ mean: 10ms, cv2: 4 }")
    record HyperexponentialOfMean(
            @About(value = "The mean.", example = "10ms") long meanNanos,

            @About(
                    value = "The variance divided by the squared mean, for two phases with balanced means.",
                    example = "4")
            @Range(min = 1)
            double cv2)
            implements TimeShape {}

    @About(
            value = "Hyperexponential: exponential with one of several means.",
            key = "hyperexponential",
            example = "{ mean: 10ms, cv2: 4 }")
    record Hyperexponential(
            @About(
                    value = "Instead of mean and cv2: the phases.",
                    example = "[{ share: 90%, mean: 1ms }, { share: 10%, mean: 91ms }]")
            List<Phase> phases)
            implements TimeShape {
        public Hyperexponential {
            phases = List.copyOf(phases);
            double sum = phases.stream().mapToDouble(Phase::share).sum();
            if (Math.abs(sum - 1) > 1e-9) {
                throw new IllegalArgumentException("the shares of the phases must add up to 100%");
            }
        }
    }

    /** One phase of a hyperexponential time. */
    record Phase(
            @About(value = "The probability of the phase.", example = "90%", unit = Unit.SHARE)
            double share,

            @About(value = "The mean of the phase.", example = "1ms")
            long meanNanos) {}

    @About(value = "Gamma.", key = "gamma", example = "{ mean: 10ms, cv2: 0.5 }")
    record Gamma(
            @About(value = "The mean.", example = "10ms") long meanNanos,

            @About(value = "The variance divided by the squared mean.", example = "0.5") @Range(min = 0)
            double cv2)
            implements TimeShape {}

    @About(value = "Normal, cut off at 0.", key = "normal", example = "{ mean: 5ms, deviation: 1ms }")
    record Normal(
            @About(value = "The mean.", example = "5ms") long meanNanos,

            @About(value = "The standard deviation.", example = "1ms")
            long deviationNanos)
            implements TimeShape {}

    @About(
            value = "Lognormal, by median and 99th percentile or by mean and sigma.",
            key = "lognormal",
            example = "{ median: 1ms, p99: 8ms }")
    record Lognormal(
            @About(value = "The median.", example = "1ms") long medianNanos,

            @About(value = "The 99th percentile.", example = "8ms")
            long p99Nanos)
            implements TimeShape {
        public Lognormal {
            if (medianNanos < 1 || p99Nanos < medianNanos) {
                throw new IllegalArgumentException(
                        "the median of a lognormal must be above 0, and its p99 at least the median");
            }
        }
    }

    @About(
            value = "Lognormal, by median and 99th percentile or by mean and sigma.",
            key = "lognormal",
            example = "{ median: 1ms, p99: 8ms }")
    record LognormalOfMean(
            @About(value = "Instead of median and p99: the mean.", example = "1ms")
            long meanNanos,

            @About(value = "With mean: the standard deviation of the logarithm.", example = "1") @Range(min = 0)
            double sigma)
            implements TimeShape {}

    @About(value = "Pareto: a heavy tail.", key = "pareto", example = "{ scale: 1ms, shape: 2.5 }")
    record Pareto(
            @About(value = "The minimum.", example = "1ms") @Range(above = 0)
            long scaleNanos,

            @About(value = "The exponent of the tail.", example = "2.5") @Range(above = 0)
            double shape)
            implements TimeShape {
        public Pareto {
            Bounds.check(Pareto.class, scaleNanos, shape);
        }
    }

    /** For a shape of at most 1 there is no mean. */
    @About(value = "Pareto: a heavy tail.", key = "pareto", example = "{ scale: 1ms, shape: 2.5 }")
    record ParetoOfMean(
            @About(value = "Instead of the scale: the mean.", example = "3ms") @Range(above = 0)
            long meanNanos,

            @About(value = "The exponent of the tail; above 1, because otherwise there is no mean.", example = "2.5")
            @Range(above = 1)
            double shape)
            implements TimeShape {
        public ParetoOfMean {
            Bounds.check(ParetoOfMean.class, meanNanos, shape);
        }
    }

    @About(value = "Pareto up to a bound.", key = "boundedPareto", example = "{ scale: 1ms, shape: 1.5, bound: 1s }")
    record BoundedPareto(
            @About(value = "The minimum.", example = "1ms") long scaleNanos,

            @About(value = "The exponent of the tail.", example = "1.5") @Range(min = 0)
            double shape,

            @About(value = "The maximum.", example = "1s") long boundNanos)
            implements TimeShape {}

    @About(value = "One of two times.", key = "bimodal", example = "{ short: 1ms, long: 100ms, share: 1% }")
    record Bimodal(
            @About(value = "The short time.", example = "1ms")
            long shortNanos,

            @About(value = "The long time.", example = "100ms")
            long longNanos,

            @About(value = "The share of long times.", example = "1%", unit = Unit.SHARE)
            double share)
            implements TimeShape {}

    /**
     * Drawn from measured times: <code>{ empirical: times.csv }</code>.
     *
     * @param counts how often each time was measured; if empty, each counts once
     */
    @About(
            value = "Drawn from measured times: a list, a file with one time per line, or a column of a file.",
            key = "empirical",
            example = "times.csv")
    record Empirical(List<Long> nanos, List<Long> counts) implements TimeShape {
        public Empirical {
            nanos = List.copyOf(nanos);
            counts = counts.stream().allMatch(count -> count == 1) ? List.of() : List.copyOf(counts);
            if (nanos.isEmpty()) {
                throw new IllegalArgumentException("an empirical distribution must have at least one time");
            }
            if (!counts.isEmpty() && counts.size() != nanos.size()) {
                throw new IllegalArgumentException(
                        "there must be as many counts as times, not " + counts.size() + " for " + nanos.size());
            }
            if (!counts.isEmpty() && counts.stream().allMatch(count -> count == 0)) {
                throw new IllegalArgumentException("a count of an empirical distribution must be above 0");
            }
        }

        /** Times that each count once. */
        public Empirical(List<Long> nanos) {
            this(nanos, List.of());
        }
    }
}
