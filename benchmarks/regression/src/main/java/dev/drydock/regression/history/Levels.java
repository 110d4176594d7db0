package dev.drydock.regression.history;

import java.util.List;

/** The results of one quantity of a benchmark. */
interface Levels {
    /**
     * Returns a curve for each scale. Call it once, after the last result.
     *
     * @param margin smaller steps of time are ignored
     */
    List<Curve> curves(String quantity, double margin);
}
