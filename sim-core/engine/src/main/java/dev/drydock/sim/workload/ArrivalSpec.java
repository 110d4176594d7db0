package dev.drydock.sim.workload;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;

/** When operations start. */
public sealed interface ArrivalSpec {
    /** The highest rate. */
    double MOST_PER_SECOND = 1e9;

    /** Returns the mean rate per second; empty if it is not known beforehand. */
    Optional<Double> meanPerSecond();

    /**
     * Returns the same arrivals with all rates multiplied by a factor.
     *
     * @throws IllegalArgumentException if there is no rate
     */
    ArrivalSpec times(double factor);

    /** Open loop: independent arrivals at a mean rate, whatever the system does. */
    @About(value = "Open loop: independent arrivals at this mean rate.", key = "poisson", example = "500/s")
    record Poisson(
            @About(value = "Mean rate.", unit = Unit.PER_SECOND) @Range(above = 0, max = MOST_PER_SECOND)
            double perSecond)
            implements ArrivalSpec {
        public Poisson {
            Bounds.check(Poisson.class, perSecond);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.of(perSecond);
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Poisson(perSecond * factor);
        }
    }

    /** Open loop: evenly spaced arrivals. */
    @About(value = "Open loop: evenly spaced arrivals.", key = "constant", example = "500/s")
    record Constant(
            @About(value = "Rate.", unit = Unit.PER_SECOND) @Range(above = 0, max = MOST_PER_SECOND)
            double perSecond) implements ArrivalSpec {
        public Constant {
            Bounds.check(Constant.class, perSecond);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.of(perSecond);
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Constant(perSecond * factor);
        }
    }

    /**
     * Open loop: recorded arrivals.
     *
     * @param atNanos from the start of the run, ascending
     * @param workNanos the work of each arrival; empty if the recording has none
     */
    record Trace(List<Long> atNanos, List<Long> workNanos) implements ArrivalSpec {
        public Trace {
            atNanos = List.copyOf(atNanos);
            workNanos = List.copyOf(workNanos);
            if (!workNanos.isEmpty() && workNanos.size() != atNanos.size()) {
                throw new IllegalArgumentException("a trace must have the work of every arrival or of none");
            }
            long last = 0;
            for (long at : atNanos) {
                if (at < last) {
                    throw new IllegalArgumentException("the times of a trace must ascend, the first being at least 0s");
                }
                last = at;
            }
        }

        /** Creates arrivals without recorded work. */
        public Trace(List<Long> atNanos) {
            this(atNanos, List.of());
        }

        /** Returns the number of intervals between arrivals, divided by the time from the first to the last. */
        @Override
        public Optional<Double> meanPerSecond() {
            double span = atNanos.isEmpty() ? 0 : (double) atNanos.getLast() - atNanos.getFirst();
            return span > 0 ? Optional.of((atNanos.size() - 1) * 1e9 / span) : Optional.empty();
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Trace(atNanos.stream().map(at -> Math.round(at / factor)).toList(), workNanos);
        }
    }

    /**
     * Closed loop: each client starts its next operation when the previous one is done and its think time is over.
     *
     * @param think none when empty
     */
    @About(
            value = "Closed loop: a client starts its next operation when the previous one is done.",
            key = "closed",
            example = "{ clients: 10, think: 10ms }")
    record Closed(
            @About(value = "Number of clients.", example = "10") @Range(min = 1)
            int clients,

            @About(value = "Pause between two operations of a client. Default: none.", example = "10ms")
            Optional<Distribution> think)
            implements ArrivalSpec {
        public Closed {
            Bounds.check(Closed.class, clients, think);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.empty();
        }

        @Override
        public ArrivalSpec times(double factor) {
            throw new IllegalArgumentException("in a closed loop, clients decide when requests arrive: it has no rate");
        }
    }

    /** One schedule for a fixed number of clients, as with Jepsen's generator {@code stagger}. */
    @About(
            value = "For a group: operations start at this rate while a client is free, as in Maelstrom.",
            key = "paced",
            example = "{ clients: 10, rate: 100/s }")
    record Paced(
            @About(value = "Number of clients.", example = "10") @Range(min = 1)
            int clients,

            @About(
                    value = "Mean rate of all clients together.",
                    key = "rate",
                    example = "100/s",
                    unit = Unit.PER_SECOND)
            @Range(min = 1e-6, max = 1e6)
            double perSecond)
            implements ArrivalSpec {
        public Paced {
            Bounds.check(Paced.class, clients, perSecond);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.empty();
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Paced(clients, perSecond * factor);
        }
    }

    /** The rate at a point in time. */
    record Point(
            @About(value = "Time since the start of the run.", example = "10s") @Range(min = 0)
            long atNanos,

            @About(value = "Rate at that time.", key = "rate", example = "500/s", unit = Unit.PER_SECOND)
            @Range(min = 0, max = MOST_PER_SECOND)
            double perSecond) {
        public Point {
            Bounds.check(Point.class, atNanos, perSecond);
        }
    }

    /**
     * Open loop: a Poisson process whose rate is linear between points, and constant after the last one; two points at
     * the same time make a step.
     *
     * @param points in the order of their times, the first at 0
     */
    @About(
            value = "Open loop: independent arrivals at a rate that is linear between points.",
            key = "profile",
            example = "[{ at: 0s, rate: 100/s }, { at: 10s, rate: 500/s }]")
    record Profile(@About("Rates by time.") List<Point> points) implements ArrivalSpec {
        public Profile {
            points = List.copyOf(points);
            if (points.isEmpty() || points.get(0).atNanos() != 0) {
                throw new IllegalArgumentException("a profile must start with the rate at 0s");
            }
            for (int i = 1; i < points.size(); i++) {
                if (points.get(i).atNanos() < points.get(i - 1).atNanos()) {
                    throw new IllegalArgumentException("the times of a profile must ascend");
                }
            }
            if (points.stream().allMatch(point -> point.perSecond() == 0)) {
                throw new IllegalArgumentException("one of the rates of a profile must be above 0");
            }
        }

        /** Returns a profile that goes from a base rate to a peak for some time, and back. */
        public static Profile spike(double perSecond, double peak, long atNanos, long spanNanos) {
            return new Profile(List.of(
                    new Point(0, perSecond),
                    new Point(atNanos, perSecond),
                    new Point(atNanos, peak),
                    new Point(atNanos + spanNanos, peak),
                    new Point(atNanos + spanNanos, perSecond)));
        }

        /** Returns the mean from the first point to the last. */
        @Override
        public Optional<Double> meanPerSecond() {
            double span = points.getLast().atNanos();
            if (span == 0) {
                return Optional.of(points.getLast().perSecond());
            }
            double area = 0;
            for (int i = 1; i < points.size(); i++) {
                Point from = points.get(i - 1);
                Point to = points.get(i);
                area += (from.perSecond() + to.perSecond()) / 2 * ((double) to.atNanos() - from.atNanos());
            }
            return area > 0 ? Optional.of(area / span) : Optional.empty();
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Profile(points.stream()
                    .map(point -> new Point(point.atNanos(), point.perSecond() * factor))
                    .toList());
        }
    }

    /** Open loop: a Poisson process whose rate follows a sine around its mean, first upwards. */
    @About(
            value = "Open loop: independent arrivals at a rate that rises and falls, as by day and night.",
            key = "sine",
            example = "{ rate: 100/s, amplitude: 50%, period: 24h }")
    record Sine(
            @About(value = "Mean rate.", key = "rate", example = "100/s", unit = Unit.PER_SECOND)
            @Range(above = 0, max = MOST_PER_SECOND)
            double perSecond,

            @About(
                    value = "How far the rate rises above and falls below its mean, as a share of the mean.",
                    example = "50%",
                    unit = Unit.SHARE)
            double amplitude,

            @About(value = "Time from one peak to the next.", example = "24h") @Range(above = 0)
            long periodNanos)
            implements ArrivalSpec {
        public Sine {
            Bounds.check(Sine.class, perSecond, amplitude, periodNanos);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.of(perSecond);
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Sine(perSecond * factor, amplitude, periodNanos);
        }
    }

    /**
     * Open loop: a Markov-modulated Poisson process, which cycles through its states.
     *
     * @param perSecond the rate in each state; at least two, one of them above 0
     * @param switchPerSecond the rate at which each state is left
     */
    @About(
            value = "Open loop: a Poisson process whose rate depends on a state that changes at random.",
            key = "mmpp",
            example = "{ rates: [1400/s, 200/s], leave: [10/s, 10/s] }")
    record Mmpp(
            @About(
                    value = "Rate of arrivals in each state.",
                    key = "rates",
                    example = "[1400/s, 200/s]",
                    unit = Unit.PER_SECOND)
            @Range(min = 0, max = MOST_PER_SECOND)
            List<Double> perSecond,

            @About(
                    value = "Rate at which each state is left for the next one; the first follows the last.",
                    key = "leave",
                    example = "[10/s, 10/s]",
                    unit = Unit.PER_SECOND)
            @Range(above = 0, max = MOST_PER_SECOND)
            List<Double> switchPerSecond)
            implements ArrivalSpec {
        public Mmpp {
            perSecond = List.copyOf(perSecond);
            switchPerSecond = List.copyOf(switchPerSecond);
            Bounds.check(Mmpp.class, perSecond, switchPerSecond);
            if (perSecond.size() < 2 || perSecond.size() != switchPerSecond.size()) {
                throw new IllegalArgumentException("rates and leave must each have one value for each of two or more"
                        + " states, not " + perSecond.size() + " and " + switchPerSecond.size());
            }
            if (perSecond.stream().allMatch(rate -> rate == 0)) {
                throw new IllegalArgumentException("one of the rates must be above 0");
            }
        }

        /** Returns the share of time that is spent in a state. */
        public double shareOf(int state) {
            double sum = 0;
            for (double rate : switchPerSecond) {
                sum += 1 / rate;
            }
            return 1 / switchPerSecond.get(state) / sum;
        }

        @Override
        public Optional<Double> meanPerSecond() {
            double mean = 0;
            for (int state = 0; state < perSecond.size(); state++) {
                mean += shareOf(state) * perSecond.get(state);
            }
            return Optional.of(mean);
        }

        /** Scales the rates of arrivals only; the states last as long as before. */
        @Override
        public ArrivalSpec times(double factor) {
            return new Mmpp(perSecond.stream().map(rate -> rate * factor).toList(), switchPerSecond);
        }
    }

    /** Open loop: batches of arrivals, at the times of a Poisson process. */
    @About(
            value = "Open loop: batches at the times of a Poisson process.",
            key = "batch",
            example = "{ rate: 100/s, size: 4 }")
    record Batch(
            @About(value = "Batches per second.", key = "rate", example = "100/s", unit = Unit.PER_SECOND)
            @Range(above = 0, max = MOST_PER_SECOND)
            double perSecond,

            @About(value = "Number of arrivals in a batch.", example = "4")
            BatchSize size)
            implements ArrivalSpec {
        public Batch {
            Bounds.check(Batch.class, perSecond, size);
        }

        @Override
        public Optional<Double> meanPerSecond() {
            return Optional.of(perSecond * size.mean());
        }

        @Override
        public ArrivalSpec times(double factor) {
            return new Batch(perSecond * factor, size);
        }
    }
}
