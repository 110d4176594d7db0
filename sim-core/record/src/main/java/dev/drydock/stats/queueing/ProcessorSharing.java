package dev.drydock.stats.queueing;

/**
 * M/G/1 in which all requests share the server equally, or in which the newest request interrupts the others. The mean
 * sojourn time depends only on the mean service time.
 *
 * @param arrivals λ, per unit of time
 * @param meanService mean service time
 */
public record ProcessorSharing(double arrivals, double meanService) implements QueueModel {
    public ProcessorSharing {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the mean service time", meanService);
        Numbers.requireStable(arrivals * meanService);
    }

    @Override
    public String name() {
        return "M/G/1-PS";
    }

    @Override
    public String source() {
        return "Sakata, Noguchi, Oizumi, Analysis of a Processor-Shared Queueing Model for Time-Sharing Systems, 1969;"
                + " Kelly, Reversibility and Stochastic Networks, 1979, section 3.3";
    }

    @Override
    public double utilisation() {
        return arrivals * meanService;
    }

    @Override
    public double meanSojourn() {
        return meanService / (1 - utilisation());
    }
}
