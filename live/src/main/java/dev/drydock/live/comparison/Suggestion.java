package dev.drydock.live.comparison;

/**
 * A difference between the real conditions of a live run and the model.
 *
 * @param slower true if it makes the live run slower than the model; otherwise faster
 * @param sentence for the user
 * @param maxNanos the largest difference between two times that it can explain
 */
record Suggestion(Cause cause, boolean slower, String sentence, double maxNanos) {
    /** Creates one that can explain a difference of any size. */
    Suggestion(Cause cause, boolean slower, String sentence) {
        this(cause, slower, sentence, Double.POSITIVE_INFINITY);
    }
}
