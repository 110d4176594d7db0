package dev.drydock.live.load;

import dev.drydock.record.Outcome;
import dev.drydock.record.monitor.Metric;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * What the clients of a load generator have seen, for Prometheus. As in a record, quantiles are those of the last
 * complete interval of the curves over time. For the generator's loop.
 */
final class ClientMetrics {
    private static final int SIGNIFICANT_DIGITS = 2;
    private static final double NANOS = 1e9;

    private final Map<Outcome, Long> ended = new EnumMap<>(Outcome.class);
    private Histogram current = new Histogram(SIGNIFICANT_DIGITS);
    private Histogram last = new Histogram(SIGNIFICANT_DIGITS);
    private long intervalNanos = 500_000_000;
    /** Number of the current interval. */
    private long interval;

    private double sumNanos;

    /** Sets the length of the intervals, before the run begins. */
    void interval(long nanos) {
        intervalNanos = nanos;
    }

    /** Counts an operation or a request. Times are since the start of the run. */
    void ended(Outcome outcome, long intended, long now) {
        ended.merge(outcome, 1L, Long::sum);
        if (outcome == Outcome.OK) {
            advance(now);
            long latency = Math.max(0, now - intended);
            current.recordValue(latency);
            sumNanos += latency;
        }
    }

    private void advance(long now) {
        long reached = now / intervalNanos;
        if (reached != interval) {
            Histogram spare = last;
            last = current;
            current = spare;
            current.reset();
            if (reached != interval + 1) {
                last.reset();
            }
            interval = reached;
        }
    }

    /** Returns the metrics of the clients of a group. */
    MetricSnapshots ofGroup(long now) {
        return MetricSnapshots.of(
                counts(Metric.OPERATIONS, Labels.EMPTY, List.of(Outcome.values())),
                durations(Metric.OPERATION_DURATION, Labels.EMPTY, now));
    }

    /** Returns the metrics of the clients of a service. */
    MetricSnapshots ofService(String service, int inFlight, long now) {
        Labels labels = Labels.of("service", service);
        return MetricSnapshots.of(
                counts(Metric.REQUESTS, labels, List.of(Outcome.OK, Outcome.FAIL)),
                durations(Metric.REQUEST_DURATION, labels, now),
                GaugeSnapshot.builder()
                        .name(Metric.IN_FLIGHT.family())
                        .help(Metric.IN_FLIGHT.help())
                        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                                .labels(labels)
                                .value(inFlight)
                                .build())
                        .build());
    }

    private MetricSnapshot counts(Metric metric, Labels labels, List<Outcome> outcomes) {
        CounterSnapshot.Builder counts =
                CounterSnapshot.builder().name(metric.family()).help(metric.help());
        for (Outcome outcome : outcomes) {
            counts.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(labels.add("outcome", Metric.label(outcome)))
                    .value((double) ended.getOrDefault(outcome, 0L))
                    .build());
        }
        return counts.build();
    }

    private MetricSnapshot durations(Metric metric, Labels labels, long now) {
        advance(now);
        Quantiles.Builder quantiles = Quantiles.builder();
        for (double quantile : Metric.QUANTILES) {
            quantiles.quantile(
                    quantile,
                    last.getTotalCount() == 0 ? Double.NaN : last.getValueAtPercentile(100 * quantile) / NANOS);
        }
        return SummarySnapshot.builder()
                .name(metric.family())
                .help(metric.help())
                .dataPoint(SummarySnapshot.SummaryDataPointSnapshot.builder()
                        .labels(labels)
                        .quantiles(quantiles.build())
                        .count(ended.getOrDefault(Outcome.OK, 0L))
                        .sum(sumNanos / NANOS)
                        .build())
                .build();
    }
}
