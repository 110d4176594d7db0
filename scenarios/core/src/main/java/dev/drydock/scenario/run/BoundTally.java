package dev.drydock.scenario.run;

import dev.drydock.record.BlockStore;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Variant;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.BoundJudge;
import dev.drydock.verdict.LateShare;
import dev.drydock.verdict.Observed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Collects from each trial what the judge of a variant's bounds needs beyond the measures. */
final class BoundTally implements Observed {
    private final List<Bound> bounds;
    private final MeasureCatalogue catalogue;
    private final BlockStore blocks;
    private final double confidence;
    private final SampleTally samples;
    private final Map<String, Histogram> latencies;
    private final SampleTally withUnanswered;
    private final Map<Bound, LongColumn> late = new LinkedHashMap<>();
    private final Map<Bound, LongColumn> among = new LinkedHashMap<>();

    /** The summaries that were asked for since the last trial. The rules of a bound ask for the same ones. */
    private final Map<String, Optional<MeasureSummary>> summaries = new TreeMap<>();

    private int trials;

    /**
     * @param samples of the variant, to which the caller adds
     * @param latencies likewise
     */
    BoundTally(
            Variant variant,
            MeasureCatalogue catalogue,
            BlockStore blocks,
            SampleTally samples,
            Map<String, Histogram> latencies) {
        this.bounds = variant.expectations().stream()
                .filter(Expect.Bound.class::isInstance)
                .map(expect -> ((Expect.Bound) expect).rule())
                .distinct()
                .toList();
        this.catalogue = catalogue;
        this.blocks = blocks;
        this.confidence = variant.scenario().measure().confidence();
        this.samples = samples;
        this.latencies = latencies;
        this.withUnanswered =
                new SampleTally(catalogue, confidence, variant.scenario().durationNanos(), blocks);
    }

    void add(CheckedTrial trial) {
        TrialRecord record = trial.record();
        Map<String, Double> values = new TreeMap<>();
        List<Bound> covered = bounds.stream()
                .flatMap(bound -> bound.covered(record.measures().keySet(), catalogue).stream())
                .distinct()
                .toList();
        for (Bound bound : covered) {
            String name = bound.measure().name();
            Stream.of(record.measures(), record.censored(), trial.withUnanswered())
                    .filter(each -> each.containsKey(name))
                    .forEach(each -> values.merge(name, each.get(name), Math::max));
            LateShare.of(bound, bounds, record.measures(), trial.latencies()).ifPresent(share -> {
                append(late, bound, share);
                append(among, bound, LateShare.among(bound, bounds, trial));
            });
        }
        withUnanswered.add(values, Map.of());
        summaries.clear();
        trials++;
    }

    private void append(Map<Bound, LongColumn> columns, Bound bound, double value) {
        columns.computeIfAbsent(bound, any -> new LongColumn(blocks)).add(Double.doubleToLongBits(value));
    }

    /** Returns the judge of the trials so far. */
    BoundJudge judge() {
        return new BoundJudge(bounds, this);
    }

    @Override
    public int trials() {
        return trials;
    }

    @Override
    public List<Bound> covered(Bound bound) {
        return bound.covered(samples.names(), catalogue);
    }

    @Override
    public Optional<MeasureSummary> summary(String measure) {
        return summaries.computeIfAbsent(measure, samples::summary);
    }

    @Override
    public Optional<MeasureSummary> withUnanswered(String measure) {
        return withUnanswered.summary(measure);
    }

    @Override
    public Optional<MeasureSummary> late(Bound bound) {
        return Optional.ofNullable(late.get(bound))
                .map(shares -> LateShare.pooled(
                        shares.as(Double::longBitsToDouble),
                        among.get(bound).as(Double::longBitsToDouble),
                        confidence));
    }

    @Override
    public Map<String, Histogram> latencies() {
        return latencies;
    }
}
