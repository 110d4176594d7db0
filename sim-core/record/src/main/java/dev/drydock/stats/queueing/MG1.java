package dev.drydock.stats.queueing;

import java.util.OptionalDouble;

/**
 * One server, Poisson arrivals, any service time, first come first served. The mean waiting time holds for every order
 * of service that neither depends on sizes nor interrupts requests, such as last come first served.
 *
 * @param arrivals λ, per unit of time
 * @param meanService mean service time
 * @param squaredVariation squared coefficient of variation of the service time (variance divided by squared mean): 0
 *     for a constant, 1 for an exponential distribution
 */
public record MG1(double arrivals, double meanService, double squaredVariation) implements QueueModel {
    public MG1 {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the mean service time", meanService);
        Numbers.requireStable(arrivals * meanService);
        if (!(squaredVariation >= 0 && squaredVariation < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException(
                    "the squared coefficient of variation must be at least 0 and finite, not " + squaredVariation);
        }
    }

    @Override
    public String name() {
        return "M/G/1";
    }

    @Override
    public String source() {
        return "Pollaczek, Über eine Aufgabe der Wahrscheinlichkeitstheorie, 1930; Khinchine, 1932";
    }

    @Override
    public double utilisation() {
        return arrivals * meanService;
    }

    @Override
    public OptionalDouble meanWait() {
        double load = utilisation();
        return OptionalDouble.of(load * meanService * (1 + squaredVariation) / (2 * (1 - load)));
    }

    @Override
    public double meanSojourn() {
        return meanService + meanWait().getAsDouble();
    }
}
