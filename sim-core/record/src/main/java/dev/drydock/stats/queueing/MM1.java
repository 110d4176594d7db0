package dev.drydock.stats.queueing;

import java.util.OptionalDouble;
import org.apache.commons.math3.util.FastMath;

/**
 * One server, Poisson arrivals, exponential service, first come first served: the sojourn time is exponential with rate
 * μ - λ. The means hold for every order of service that does not depend on sizes, such as last come first served. A
 * Poisson stream that is split at random among n servers gives n such queues in parallel.
 *
 * @param arrivals λ, per unit of time
 * @param service μ, per unit of time
 */
public record MM1(double arrivals, double service) implements QueueModel {
    public MM1 {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the service rate", service);
        Numbers.requireStable(arrivals / service);
    }

    @Override
    public String name() {
        return "M/M/1";
    }

    @Override
    public String source() {
        return "Kleinrock, Queueing Systems I, 1975, section 3.2";
    }

    @Override
    public double utilisation() {
        return arrivals / service;
    }

    @Override
    public double meanSojourn() {
        return 1 / (service - arrivals);
    }

    @Override
    public OptionalDouble meanWait() {
        return OptionalDouble.of(utilisation() / (service - arrivals));
    }

    @Override
    public OptionalDouble sojournQuantile(double q) {
        Numbers.requireQuantile(q);
        return OptionalDouble.of(-FastMath.log1p(-q) / (service - arrivals));
    }

    /**
     * The waiting time is 0 with probability 1 - ρ, otherwise it has the same exponential distribution as the sojourn
     * time.
     */
    @Override
    public OptionalDouble waitQuantile(double q) {
        Numbers.requireQuantile(q);
        return OptionalDouble.of(Math.max(0, FastMath.log(utilisation() / (1 - q)) / (service - arrivals)));
    }
}
