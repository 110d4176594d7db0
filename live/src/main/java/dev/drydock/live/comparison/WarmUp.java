package dev.drydock.live.comparison;

import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Samples;
import java.util.List;
import java.util.Optional;

/**
 * Detects that latencies of a live run fell during the measurement, as they do while Java machines compile their code.
 */
final class WarmUp {
    private static final double NOTABLE = 1.25;

    private WarmUp() {}

    static Optional<Suggestion> of(VariantRecord simulated, VariantRecord measured, long warmupNanos) {
        double ours = fall(measured, warmupNanos);
        double theirs = fall(simulated, warmupNanos);
        if (ours < NOTABLE || theirs * 1.1 > ours) {
            return Optional.empty();
        }
        return Optional.of(new Suggestion(
                Cause.WARM_UP,
                true,
                String.format(
                        java.util.Locale.ROOT,
                        "Median latencies were %.1f times as high in the first quarter as in the second half: the Java"
                                + " machines were still warming up. Use a longer run or a longer warm-up.",
                        ours)));
    }

    /**
     * Returns the ratio of the median latencies of the first quarter and of the second half of the measured time; the
     * median over trials.
     */
    private static double fall(VariantRecord variant, long warmupNanos) {
        double[] falls = variant.trials().stream()
                .filter(trial -> !trial.series().isEmpty())
                .mapToDouble(trial -> fall(trial, warmupNanos))
                .filter(Double::isFinite)
                .toArray();
        return falls.length == 0 ? 1 : Samples.of(falls).quantile(0.5);
    }

    private static double fall(TrialRecord trial, long warmupNanos) {
        List<Long> medians = trial.series().stream()
                .filter(point -> point.fromNanos() >= warmupNanos && point.ok() > 0)
                .map(SeriesPoint::p50Nanos)
                .toList();
        if (medians.size() < 8) {
            return Double.NaN;
        }
        return middle(medians.subList(0, medians.size() / 4))
                / middle(medians.subList(medians.size() / 2, medians.size()));
    }

    private static double middle(List<Long> values) {
        return Samples.of(values.stream().mapToDouble(Long::doubleValue).toArray())
                .quantile(0.5);
    }
}
