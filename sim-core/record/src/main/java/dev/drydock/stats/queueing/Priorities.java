package dev.drydock.stats.queueing;

import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * One server, several classes of Poisson arrivals with different priorities and the same distribution of service times,
 * first come first served within a class: Cobham, "Priority Assignment in Waiting Line Problems" (Operations Research
 * 2, 1954), and with preemption White and Christie, "Queuing with Preemptive Priorities or with Breakdown" (Operations
 * Research 6, 1958).
 *
 * @param rates arrival rate of each class, highest priority first
 * @param meanService mean service time
 * @param squaredVariation squared coefficient of variation of the service time (variance divided by squared mean)
 */
public record Priorities(List<Double> rates, double meanService, double squaredVariation) {
    public Priorities {
        rates = List.copyOf(rates);
        Numbers.requireSome("classes", rates.size());
        rates.forEach(rate -> Numbers.requirePositive("the arrival rate", rate));
        Numbers.requirePositive("the mean service time", meanService);
    }

    /**
     * Returns the mean waiting time of a class without preemption.
     *
     * @param priority from 0, the highest
     */
    public double meanWait(int priority) {
        return residual(rates.size() - 1) / idle(priority - 1) / idle(priority);
    }

    /**
     * Returns the mean sojourn time of a class if requests with higher priority interrupt others, which resume later.
     */
    public double meanSojournPreemptive(int priority) {
        return meanService / idle(priority - 1) + residual(priority) / idle(priority - 1) / idle(priority);
    }

    /** Returns the mean sojourn time over all requests without preemption, which is that of first come first served. */
    public double meanSojourn() {
        return mean(priority -> meanService + meanWait(priority));
    }

    /** Returns the mean sojourn time over all requests with preemption. */
    public double meanSojournPreemptive() {
        return mean(this::meanSojournPreemptive);
    }

    private double mean(IntToDoubleFunction ofClass) {
        double sum = 0;
        double all = 0;
        for (int i = 0; i < rates.size(); i++) {
            sum += rates.get(i) * ofClass.applyAsDouble(i);
            all += rates.get(i);
        }
        return sum / all;
    }

    /** Returns the mean remaining work of the request in service, counting the classes up to this one. */
    private double residual(int priority) {
        double sum = 0;
        for (int i = 0; i <= priority; i++) {
            sum += rates.get(i);
        }
        return sum * meanService * meanService * (1 + squaredVariation) / 2;
    }

    /** Returns 1 minus the load of the classes up to this one. */
    private double idle(int priority) {
        double load = 0;
        for (int i = 0; i <= priority; i++) {
            load += rates.get(i) * meanService;
        }
        Numbers.requireStable(load);
        return 1 - load;
    }
}
