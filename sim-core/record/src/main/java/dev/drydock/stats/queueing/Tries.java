package dev.drydock.stats.queueing;

/** The number of attempts needed for something that may fail. */
public final class Tries {
    private Tries() {}

    /**
     * Returns the mean number of attempts, 1 + p + ... + p^k.
     *
     * @param retries k, the maximum number of retries
     * @param failure p, the probability that an attempt fails, independently of the others
     */
    public static double mean(int retries, double failure) {
        double mean = 0;
        for (int i = 0; i <= retries; i++) {
            mean = 1 + failure * mean;
        }
        return mean;
    }
}
