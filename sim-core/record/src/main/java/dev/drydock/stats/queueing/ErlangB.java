package dev.drydock.stats.queueing;

import java.util.OptionalDouble;

/**
 * c servers without a queue and Poisson arrivals: a request that finds all servers busy is lost. The loss probability
 * depends only on the mean service time, so this is M/G/c/c.
 *
 * @param arrivals λ, per unit of time
 * @param meanService mean service time
 * @param servers c
 */
public record ErlangB(double arrivals, double meanService, int servers) implements QueueModel {
    public ErlangB {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the mean service time", meanService);
        Numbers.requireSome("servers", servers);
    }

    /**
     * Returns the loss probability for an offered load, by the recursion B(c) = a B(c-1) / (c + a B(c-1)), which cannot
     * overflow.
     */
    public static double lossProbability(double offered, int servers) {
        double loss = 1;
        for (int c = 1; c <= servers; c++) {
            loss = offered * loss / (c + offered * loss);
        }
        return loss;
    }

    @Override
    public String name() {
        return "M/G/" + servers + "/" + servers;
    }

    @Override
    public String source() {
        return "Erlang, 1917; for any service time: Sevastyanov, An Ergodic Theorem for Markov Processes and Its"
                + " Application to Telephone Systems with Refusals, 1957";
    }

    @Override
    public OptionalDouble lossProbability() {
        return OptionalDouble.of(lossProbability(arrivals * meanService, servers));
    }

    @Override
    public double meanSojourn() {
        return meanService;
    }

    @Override
    public OptionalDouble meanWait() {
        return OptionalDouble.of(0);
    }

    @Override
    public double utilisation() {
        return arrivals * meanService * (1 - lossProbability().getAsDouble()) / servers;
    }
}
