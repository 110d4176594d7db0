package dev.drydock.stats.queueing;

import java.util.OptionalDouble;

/**
 * Exact steady-state values of a queue. A value for which the model has no formula is empty.
 *
 * <p>The waiting time is the time in the queue; the sojourn time is the time from arrival to departure.
 */
public interface QueueModel {

    /** Returns the model's name, in Kendall's notation if possible, such as {@code M/M/1}. */
    String name();

    /** Returns where the values are derived: authors, title, year. */
    String source();

    /** Returns the mean sojourn time of served requests. */
    double meanSojourn();

    /** Returns the mean waiting time of served requests. */
    default OptionalDouble meanWait() {
        return OptionalDouble.empty();
    }

    /**
     * Returns a quantile of the sojourn time.
     *
     * @param q at least 0 and below 1
     */
    default OptionalDouble sojournQuantile(double q) {
        return OptionalDouble.empty();
    }

    /**
     * Returns a quantile of the waiting time.
     *
     * @param q at least 0 and below 1
     */
    default OptionalDouble waitQuantile(double q) {
        return OptionalDouble.empty();
    }

    /** Returns the probability that a request is lost. */
    default OptionalDouble lossProbability() {
        return OptionalDouble.empty();
    }

    /** Returns the mean fraction of busy servers. */
    double utilisation();

    /** Returns true if the values only hold in the limit of many servers. */
    default boolean isLimit() {
        return false;
    }
}
