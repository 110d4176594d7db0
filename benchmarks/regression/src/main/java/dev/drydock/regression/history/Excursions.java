package dev.drydock.regression.history;

import dev.drydock.stats.Steps;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/** Finds changes that were reverted before they became steps. They would pass for noise, and hide a later step. */
final class Excursions {
    private Excursions() {}

    /** Returns the indices of the values that belong to none. */
    static int[] without(double[] values, double margin) {
        double[] logs = Arrays.stream(values).map(FastMath::log).toArray();
        IntStream.Builder kept = IntStream.builder();
        int next = 1;
        for (int at = 0; at < logs.length; at++) {
            int length = at < next ? 0 : lengthAt(logs, at, FastMath.log1p(margin));
            if (length > 0) {
                at += length;
                // Another one so soon is part of the noise.
                next = at + NoisySteps.RECENT;
            }
            kept.add(at);
        }
        return kept.build().toArray();
    }

    /** Returns the number of values from an index on that leave the level far behind, if the next one is back; otherwise 0. */
    private static int lengthAt(double[] logs, int at, double margin) {
        for (int until = at + 1; until < at + Steps.SHORTEST && until < logs.length; until++) {
            DoubleSummaryStatistics away = Arrays.stream(logs, at, until).summaryStatistics();
            double gap = Math.max(
                    away.getMin() - Math.max(logs[at - 1], logs[until]),
                    Math.min(logs[at - 1], logs[until]) - away.getMax());
            if (gap > margin) {
                double noise = Steps.QUIET
                        * Steps.usualMove(
                                logs,
                                Math.max(0, at - NoisySteps.RECENT),
                                Math.min(logs.length, until + Steps.SHORTEST));
                if (gap > noise && Math.abs(logs[until] - logs[at - 1]) <= Math.max(margin, noise / 2)) {
                    return until - at;
                }
            }
        }
        return 0;
    }
}
