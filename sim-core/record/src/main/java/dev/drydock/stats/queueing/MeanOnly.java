package dev.drydock.stats.queueing;

import java.util.OptionalDouble;

/**
 * A queue with an order of service other than first come first served, which has the same means as another model but
 * not the same distributions.
 *
 * <p>As long as the order of service does not depend on sizes, it does not affect the number of requests present: with
 * exponential service times, or without interruption, the distribution of that number is the same, and by Little's law
 * so is the mean time.
 *
 * @param model the model with the same means
 * @param name the name of this queue
 * @param waits true if the mean waiting time is the same too; false if service is interrupted, so that there is no
 *     single waiting time
 */
public record MeanOnly(QueueModel model, String name, boolean waits) implements QueueModel {
    @Override
    public String source() {
        return model.source();
    }

    @Override
    public double meanSojourn() {
        return model.meanSojourn();
    }

    @Override
    public OptionalDouble meanWait() {
        return waits ? model.meanWait() : OptionalDouble.empty();
    }

    @Override
    public OptionalDouble lossProbability() {
        return model.lossProbability();
    }

    @Override
    public double utilisation() {
        return model.utilisation();
    }

    @Override
    public boolean isLimit() {
        return model.isLimit();
    }
}
