package dev.drydock.regression.history;

import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.commons.math3.util.FastMath;

/** Changes that were reverted before they became steps. They would pass for noise, and hide or move a later step. */
final class Excursions {
    private static final int NEAR = 2 * NoisySteps.RECENT;

    private final double[] levelled;
    private final double margin;

    /** The logarithm of each one's first value, by the index at which it is over. */
    private final NavigableMap<Integer, Double> reached = new TreeMap<>();

    Excursions(double[] values, double margin) {
        this.levelled = values.clone();
        this.margin = FastMath.log1p(margin);
        double[] logs = Arrays.stream(values).map(FastMath::log).toArray();
        for (int at = 1; at < logs.length; at++) {
            int length = lengthAt(logs, at, this.margin);
            if (length > 0) {
                Arrays.fill(levelled, at, at + length, (values[at - 1] + values[at + length]) / 2);
                reached.put(at + length, logs[at]);
                at += length;
            }
        }
    }

    boolean isEmpty() {
        return reached.isEmpty();
    }

    /** Returns the values as they would be without them. */
    double[] levelled() {
        return levelled;
    }

    /**
     * Returns true if one goes to either side of a step. The benchmark may then just have two usual times. Those that end
     * after the step is complete have no say, or a further slowdown could undo the step.
     */
    boolean resemble(Step step) {
        double before = FastMath.log(levelled[step.at() - 1]);
        double after = FastMath.log(levelled[step.at()]);
        return reached.subMap(step.at() - NEAR, step.at() + Steps.SHORTEST).values().stream()
                .anyMatch(each -> Math.min(Math.abs(each - before), Math.abs(each - after)) <= margin);
    }

    /** Returns the number of values from an index on that leave the level far behind, if the next one is back; otherwise 0. */
    private static int lengthAt(double[] logs, int at, double margin) {
        DoubleSummaryStatistics away = new DoubleSummaryStatistics();
        for (int until = at + 1; until < at + Steps.SHORTEST && until < logs.length; until++) {
            away.accept(logs[until - 1]);
            double gap = Math.max(
                    away.getMin() - Math.max(logs[at - 1], logs[until]),
                    Math.min(logs[at - 1], logs[until]) - away.getMax());
            if (gap > margin) {
                double noise = Steps.QUIET
                        * Steps.usualMove(
                                logs,
                                Math.max(0, at - NoisySteps.RECENT),
                                Math.min(logs.length, Math.max(until + 1, 2 * Steps.SHORTEST)));
                if (gap > noise && Math.abs(logs[until] - logs[at - 1]) <= Math.max(margin, noise / 2)) {
                    return until - at;
                }
            }
        }
        return 0;
    }
}
