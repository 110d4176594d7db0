package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.CountLevel.Counted;
import dev.drydock.regression.history.CountLevel.Scaling;
import dev.drydock.regression.history.Curve.Point;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Counts in one environment, each of which was compared with the one before it. */
final class PlainCounts {
    private PlainCounts() {}

    static CountSteps of(double[] counts, IntToDoubleFunction tolerance) {
        return new CountSteps(IntStream.range(0, counts.length)
                .mapToObj(at -> {
                    int old = Math.max(0, at - 1);
                    double margin = tolerance.applyAsDouble(at);
                    Counted result = new Counted(
                            "c" + old,
                            "c" + at,
                            "",
                            PlainTimes.ENVIRONMENT,
                            new Count(counts[old], counts[at]),
                            margin,
                            margin,
                            false,
                            true);
                    return new CountLevel(
                            new Point("c" + at, "", counts[at]), result, old, new Scaling(counts[old], counts[old], 0));
                })
                .toList());
    }
}
