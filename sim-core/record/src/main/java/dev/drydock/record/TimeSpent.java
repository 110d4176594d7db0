package dev.drydock.record;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * Where the time of successful requests went, in a trial or as the mean over the trials of a variant.
 *
 * @param measure the latency that it explains, without its figure, such as {@code sojourn} or {@code all}
 * @param parts add up to the mean latency of the requests in each {@link Band}
 * @param example one of the slowest percent, which spent its time as most of them did
 */
public record TimeSpent(Population of, String measure, List<Part> parts, Example example) {
    /** The requests between two ranks of latency, which are shares of all requests. */
    public enum Band {
        MEDIAN(0.45, 0.55),
        SLOWEST(0.99, 1),
        ALL(0, 1),
        P90(0.88, 0.92),
        P95(0.94, 0.96),
        P99(0.988, 0.992),
        P999(0.9988, 0.9992),
        MAX(0.9999, 1);

        private static final List<Band> OTHERS = List.of(ALL, P90, P95, P99, P999, MAX);

        public final double from;
        public final double until;

        Band(double from, double until) {
            this.from = from;
            this.until = until;
        }

        /** Returns the requests that decide a latency. Any other measure, such as an outage, shows in the slowest percent. */
        public static Band of(Measure measure) {
            String figure = measure.name().substring(measure.name().lastIndexOf('.') + 1);
            return switch (measure.is(Traits.Kind.LATENCY) ? figure : "") {
                case "mean" -> ALL;
                case "p50" -> MEDIAN;
                case "p90" -> P90;
                case "p95" -> P95;
                case "p99" -> P99;
                case "p999" -> P999;
                case "max" -> MAX;
                default -> SLOWEST;
            };
        }
    }

    /**
     * One thing on which requests spent time.
     *
     * @param medianNanos the mean among the requests between the 45th and the 55th percentile
     * @param slowestNanos the mean among the slowest percent
     * @param otherNanos the means in the other bands, in their order; empty if they were not measured
     */
    public record Part(Cause cause, double medianNanos, double slowestNanos, List<Double> otherNanos) {
        public Part {
            otherNanos = List.copyOf(otherNanos);
        }

        /** Creates a part that is known only around the median and for the slowest percent. */
        public Part(Cause cause, double medianNanos, double slowestNanos) {
            this(cause, medianNanos, slowestNanos, List.of());
        }

        /** Returns a part with its mean in each band. */
        public static Part of(Cause cause, ToDoubleFunction<Band> nanos) {
            return new Part(
                    cause,
                    nanos.applyAsDouble(Band.MEDIAN),
                    nanos.applyAsDouble(Band.SLOWEST),
                    Band.OTHERS.stream().map(nanos::applyAsDouble).toList());
        }

        /** Returns a part with other means, in the bands that this one has. */
        public Part with(Cause other, ToDoubleFunction<Band> nanos) {
            Part all = of(other, nanos);
            return otherNanos.isEmpty() ? new Part(other, all.medianNanos, all.slowestNanos) : all;
        }

        /** Returns the mean over all requests; empty if that was not measured, as in older runs. */
        public OptionalDouble meanNanos() {
            return otherNanos.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(nanos(Band.ALL));
        }

        /** Returns the mean in a band, or in {@linkplain TimeSpent#band the one that replaces it}. */
        public double nanos(Band band) {
            int other = otherNanos.isEmpty() ? -1 : Band.OTHERS.indexOf(band);
            return other < 0 ? nanos(band != Band.MEDIAN) : otherNanos.get(other);
        }

        /** Returns the mean among the slowest percent, or else around the median. */
        public double nanos(boolean slowest) {
            return slowest ? slowestNanos : medianNanos;
        }
    }

    /**
     * One request.
     *
     * @param trial its number; 0 within the record of that trial
     * @param beganNanos by the clock of the trial
     */
    public record Example(int trial, long beganNanos, long tookNanos) {}

    /** @throws IllegalArgumentException if there is no part */
    public TimeSpent {
        parts = List.copyOf(parts);
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("the time of '" + measure + "' must have at least one part");
        }
    }

    /** Returns true if it splits the longest outage instead, from the group's first trouble in it on. All bands are the same then. */
    public boolean ofOutage() {
        return measure.equals(Measures.OUTAGE) || measure.endsWith(Measures.OUTAGE_REQUESTS);
    }

    /** Returns the place of the clients whose time it is; empty if it is that of all places. */
    public Optional<String> place() {
        return PlaceMeasures.placeOf(measure + ".mean");
    }

    /** Returns the band that explains a measure: the slowest percent if its own was not measured, as in older runs. */
    public Band band(Measure measure) {
        Band own = Band.of(measure);
        return own == Band.MEDIAN || !parts.getFirst().otherNanos.isEmpty() ? own : Band.SLOWEST;
    }

    /** Returns the part on which the slowest percent spent most. */
    public Part largest() {
        return parts.stream()
                .max(Comparator.comparingDouble(Part::slowestNanos))
                .orElseThrow();
    }

    /** Returns the mean latency of the slowest percent, or else of the requests around the median. */
    public double nanos(boolean slowest) {
        return slowest ? slowestNanos() : medianNanos();
    }

    /** Returns what those requests spent on the part with the name of a cause; 0 if there is none. */
    public double nanos(Cause cause, boolean slowest) {
        return nanos(cause, slowest ? Band.SLOWEST : Band.MEDIAN);
    }

    /** Returns the mean latency of the requests in a band. */
    public double nanos(Band band) {
        return parts.stream().mapToDouble(part -> part.nanos(band)).reduce(0, Double::sum);
    }

    /** Returns what the requests in a band spent on the part with the name of a cause; 0 if there is none. */
    public double nanos(Cause cause, Band band) {
        return parts.stream()
                .filter(part -> part.cause().name().equals(cause.name()))
                .map(part -> part.nanos(band))
                .findFirst()
                .orElse(0.0);
    }

    /** Returns the mean latency of the requests around the median. */
    public double medianNanos() {
        return nanos(Band.MEDIAN);
    }

    /** Returns the mean latency of the slowest percent. */
    public double slowestNanos() {
        return nanos(Band.SLOWEST);
    }
}
