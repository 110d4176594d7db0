package dev.drydock.record;

import java.util.Comparator;
import java.util.List;

/**
 * Where the time of successful requests went, in a trial or as the mean over the trials of a variant.
 *
 * @param measure the latency that it explains, without its figure, such as {@code sojourn} or {@code all}
 * @param parts add up to the mean latency of the requests around the median, and to that of the slowest percent
 * @param example one of the slowest percent, which spent its time as most of them did
 */
public record TimeSpent(Population of, String measure, List<Part> parts, Example example) {
    /**
     * One thing on which requests spent time.
     *
     * @param medianNanos the mean among the requests between the 45th and the 55th percentile
     * @param slowestNanos the mean among the slowest percent
     */
    public record Part(Cause cause, double medianNanos, double slowestNanos) {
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
        return parts.stream()
                .filter(part -> part.cause().name().equals(cause.name()))
                .map(part -> part.nanos(slowest))
                .findFirst()
                .orElse(0.0);
    }

    /** Returns the mean latency of the requests around the median. */
    public double medianNanos() {
        return parts.stream().mapToDouble(Part::medianNanos).reduce(0, Double::sum);
    }

    /** Returns the mean latency of the slowest percent. */
    public double slowestNanos() {
        return parts.stream().mapToDouble(Part::slowestNanos).reduce(0, Double::sum);
    }
}
