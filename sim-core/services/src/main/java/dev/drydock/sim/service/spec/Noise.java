package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.WeightedChoice;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/** A factor on the speed of a server that varies at random, as with neighbours on its machine. */
@About(value = "a noise", example = "{ sigma: 0.3, every: { exponential: 1s } }")
public sealed interface Noise {

    /** Returns the random factors for one server. */
    Course course(RandomStream random);

    /** Returns true if the speed changes after constant times. */
    default boolean isPeriodic() {
        return switch (this) {
            case Lognormal drawn -> drawn.every().variance() == 0;
            case Measured measured -> measured.every().variance() == 0;
            case Modulated modulated ->
                modulated.states().stream().allMatch(state -> state.lasting().variance() == 0);
        };
    }

    /** The sequence of factors of one server. */
    interface Course {
        /** Returns the next factor. */
        double next();

        /** Returns how long that factor lasts, in nanoseconds, above 0. */
        long span();
    }

    /** Drawn again and again from a lognormal distribution of mean 1. */
    record Lognormal(
            @About(
                    value = "The speed is lognormal with mean 1; this is the standard deviation of its logarithm.",
                    example = "0.3")
            @Range(above = 0, max = 10)
            double sigma,

            @About(value = "Time from one draw to the next.", example = "{ exponential: 1s }")
            Distribution every)
            implements Noise {
        public Lognormal {
            Bounds.check(Lognormal.class, sigma, every);
            requireTime(every);
        }

        @Override
        public Course course(RandomStream random) {
            return new Course() {
                @Override
                public double next() {
                    return FastMath.exp(sigma * random.nextGaussian() - sigma * sigma / 2);
                }

                @Override
                public long span() {
                    return some(every, random);
                }
            };
        }
    }

    /** One of the states of a modulated speed. */
    record State(
            @About(value = "Factor on the usual speed.", example = "0.3") @Range(above = 0, max = 1e6)
            double speed,

            @About(value = "Duration of the state.", example = "{ exponential: 1s }")
            Distribution lasting) {
        public State {
            Bounds.check(State.class, speed, lasting);
            requireTime(lasting);
        }
    }

    /**
     * A server changes from state to state; all other states are equally likely. The probability of the first state is
     * proportional to its duration. If all durations are exponential this is a Markov chain.
     *
     * @param states at least two
     */
    record Modulated(
            @About(
                    value = "A server changes from one of these to any other with the same probability.",
                    example = "[{ speed: 1, lasting: 9s }, { speed: 0.3, lasting: 1s }]")
            List<State> states)
            implements Noise {
        public Modulated {
            states = List.copyOf(states);
            if (states.size() < 2) {
                throw new IllegalArgumentException("states must have at least two elements");
            }
        }

        @Override
        public Course course(RandomStream random) {
            double[] means =
                    states.stream().mapToDouble(state -> state.lasting().mean()).toArray();
            int first = new WeightedChoice(means).sample(random);
            return new Course() {
                private int at = -1;

                @Override
                public double next() {
                    at = at < 0 ? first : (at + 1 + random.nextInt(states.size() - 1)) % states.size();
                    return states.get(at).speed();
                }

                @Override
                public long span() {
                    return some(states.get(at).lasting(), random);
                }
            };
        }
    }

    /** Measured factors of each machine in order, at least one of each. */
    record Speeds(List<List<Double>> machines) {
        public Speeds {
            machines = machines.stream().map(List::copyOf).toList();
            if (machines.isEmpty() || machines.stream().anyMatch(List::isEmpty)) {
                throw new IllegalArgumentException("measured speeds must have at least one value for each machine");
            }
            machines.forEach(machine -> machine.forEach(SpeedChanges::requireFactor));
        }
    }

    /** As measured on real machines. After the last value the first one follows. */
    record Measured(
            @About(
                    value =
                            "Speeds as measured on machines, each relative to the mean of its machine; a server follows a"
                                    + " random one of them, from a random moment.",
                    key = "measured",
                    example = "speeds.csv")
            Speeds speeds,

            @About(value = "Time from one value to the next.", example = "10s")
            Distribution every)
            implements Noise {
        public Measured {
            requireTime(every);
        }

        @Override
        public Course course(RandomStream random) {
            List<List<Double>> machines = speeds.machines();
            List<Double> machine = machines.get(random.nextInt(machines.size()));
            int first = random.nextInt(machine.size());
            return new Course() {
                private int at = first;

                @Override
                public double next() {
                    at = (at + 1) % machine.size();
                    return machine.get(at);
                }

                @Override
                public long span() {
                    return some(every, random);
                }
            };
        }
    }

    private static long some(Distribution time, RandomStream random) {
        return Math.max(1, time.sample(random));
    }

    private static void requireTime(Distribution time) {
        if (!(time.mean() > 0 && time.mean() <= Distribution.LONGEST)) {
            throw new IllegalArgumentException("the time from one speed to the next must have a finite mean above 0");
        }
    }
}
