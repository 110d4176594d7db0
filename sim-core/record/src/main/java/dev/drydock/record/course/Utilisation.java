package dev.drydock.record.course;

import java.util.Arrays;
import java.util.OptionalDouble;

/** Utilisation of a service's servers over a time span. */
public final class Utilisation {
    private final double[] busy;
    private final int[] cores;
    private final long span;

    /**
     * Creates the utilisation from the servers' busy times.
     *
     * @param busyNanos busy time of each server, summed over its cores
     * @param cores number of cores of each server
     * @param spanNanos length of the time span; above 0
     */
    public Utilisation(double[] busyNanos, int[] cores, long spanNanos) {
        this.busy = busyNanos.clone();
        this.cores = cores.clone();
        this.span = spanNanos;
    }

    /** Returns the fraction of the time that cores were busy, over all servers. */
    public double utilisation() {
        return all() / span / allCores();
    }

    /** Returns the utilisation of one server. */
    public double utilisation(int server) {
        return busy[server] / span / cores[server];
    }

    /**
     * Returns the utilisation of the busiest server divided by the overall utilisation; empty if all servers were idle.
     */
    public OptionalDouble imbalance() {
        double all = all();
        if (all <= 0) {
            return OptionalDouble.empty();
        }
        double busiest = 0;
        for (int server = 0; server < busy.length; server++) {
            busiest = Math.max(busiest, busy[server] / cores[server]);
        }
        return OptionalDouble.of(busiest / (all / allCores()));
    }

    private double all() {
        return Arrays.stream(busy).sum();
    }

    private double allCores() {
        return Arrays.stream(cores).sum();
    }
}
