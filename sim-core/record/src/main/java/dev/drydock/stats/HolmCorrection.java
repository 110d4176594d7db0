package dev.drydock.stats;

import java.util.List;
import java.util.stream.IntStream;

/** Correction for multiple tests by {@link Holm}'s procedure. */
public final class HolmCorrection {
    private HolmCorrection() {}

    /**
     * Returns the tests that reject their hypotheses.
     *
     * @param pValues p-values of the tests, in any order
     * @param level the maximum probability of rejecting any true hypothesis, such as 0.05
     * @return their indices, ascending
     */
    public static List<Integer> rejected(List<Double> pValues, double level) {
        Holm holm = Holm.of(pValues);
        return IntStream.range(0, pValues.size())
                .filter(test -> holm.adjusted(test) < level)
                .boxed()
                .toList();
    }
}
