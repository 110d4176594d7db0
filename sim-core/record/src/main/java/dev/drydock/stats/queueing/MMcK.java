package dev.drydock.stats.queueing;

import java.util.OptionalDouble;

/**
 * c servers and a capacity of K requests, including those in service: a request that finds the system full is lost.
 * Poisson arrivals, exponential service, first come first served. M/M/1/K is a special case.
 *
 * @param arrivals λ, per unit of time; may exceed the capacity of the servers
 * @param service μ of one server, per unit of time
 * @param servers c
 * @param capacity K, at least c
 */
public record MMcK(double arrivals, double service, int servers, int capacity) implements QueueModel {
    public MMcK {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the service rate", service);
        Numbers.requireSome("servers", servers);
        if (capacity < servers) {
            throw new IllegalArgumentException(
                    "capacity must be at least the number of servers, " + servers + ", not " + capacity);
        }
    }

    @Override
    public String name() {
        return "M/M/" + servers + "/" + capacity;
    }

    @Override
    public String source() {
        return "Kleinrock, Queueing Systems I, 1975, sections 3.6 and 3.9";
    }

    /**
     * Returns the distribution of the number of requests in the system, which is also the one seen by arrivals (PASTA).
     */
    private double[] states() {
        double[] states = new double[capacity + 1];
        states[0] = 1;
        double sum = 1;
        for (int n = 1; n <= capacity; n++) {
            states[n] = states[n - 1] * arrivals / (service * Math.min(n, servers));
            sum += states[n];
            if (sum > 1e250) {
                scale(states, n, 1 / sum);
                sum = 1;
            }
        }
        scale(states, capacity, 1 / sum);
        return states;
    }

    private static void scale(double[] states, int last, double factor) {
        for (int n = 0; n <= last; n++) {
            states[n] *= factor;
        }
    }

    @Override
    public OptionalDouble lossProbability() {
        return OptionalDouble.of(states()[capacity]);
    }

    @Override
    public double utilisation() {
        return arrivals * (1 - states()[capacity]) / service / servers;
    }

    /** Returns the mean number of requests in the system. */
    public double meanNumber() {
        double[] states = states();
        double mean = 0;
        for (int n = 1; n <= capacity; n++) {
            mean += n * states[n];
        }
        return mean;
    }

    /** Applies Little's law to the requests that are not lost. */
    @Override
    public double meanSojourn() {
        return meanNumber() / (arrivals * (1 - states()[capacity]));
    }

    @Override
    public OptionalDouble meanWait() {
        return OptionalDouble.of(Math.max(0, meanSojourn() - 1 / service));
    }
}
