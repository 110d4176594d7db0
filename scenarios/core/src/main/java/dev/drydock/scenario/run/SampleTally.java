package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.BlockStore;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Traits;
import dev.drydock.record.TrialRecord;
import dev.drydock.stats.Resolution;
import dev.drydock.stats.Summaries;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the samples of every measure, one from each trial that has a value. Trials without a value are treated as
 * follows:
 *
 * <ul>
 *   <li>a time that had not ended with the trial, such as until the first leader, counts up to that end and is marked
 *     as a lower bound ({@link TrialRecord#censored}), because leaving it out would make the mean too good;
 *   <li>the number of messages of a type that was never sent is 0;
 *   <li>if there was nothing to measure, such as the latency of compare-and-sets that all failed, there is no sample.
 *     The number of samples in the summary shows this.
 * </ul>
 */
final class SampleTally {
    private final MeasureCatalogue catalogue;
    private final double confidence;
    private final long durationNanos;
    private final BlockStore blocks;
    private final Map<String, Samples> samples = new LinkedHashMap<>();
    private int trials;

    private final class Samples {
        private final Measure measure;
        private final LongColumn values = new LongColumn(blocks);

        /** Positions in {@code values} of lower bounds. */
        private final LongColumn censored = new LongColumn(blocks);

        /** Positions among all trials of those without a value. */
        private final LongColumn missing = new LongColumn(blocks);

        private double sum;

        Samples(Measure measure) {
            this.measure = measure;
        }

        void add(double value) {
            sum += value;
            values.add(Double.doubleToLongBits(value));
        }

        /** Accounts for the trials so far that had no value. */
        void fill() {
            for (int trial = values.size() + missing.size(); trial < trials; trial++) {
                if (measure.is(Traits.Kind.MESSAGES)) {
                    add(0);
                } else {
                    missing.add(trial);
                }
            }
        }
    }

    /** @param durationNanos of a trial */
    SampleTally(MeasureCatalogue catalogue, double confidence, long durationNanos, BlockStore blocks) {
        this.catalogue = catalogue;
        this.confidence = confidence;
        this.durationNanos = durationNanos;
        this.blocks = blocks;
    }

    /** Adds the measures of a trial, and its times that had not ended. */
    void add(Map<String, Double> measures, Map<String, Double> censored) {
        measures.forEach((name, value) -> {
            if (!censored.containsKey(name)) {
                of(name).add(value);
            }
        });
        censored.forEach((name, value) -> {
            Samples all = of(name);
            all.censored.add(all.values.size());
            all.add(value);
        });
        trials++;
        samples.values().forEach(Samples::fill);
    }

    private Samples of(String name) {
        return samples.computeIfAbsent(name, some -> {
            Samples all = new Samples(catalogue
                    .named(name)
                    .orElseThrow(
                            () -> new InputException("a part must declare each measure that it gives a value, but '"
                                    + name + "' is not declared; add it to measures()")));
            all.fill();
            return all;
        });
    }

    /** Returns the names of the measures that any trial has. */
    List<String> names() {
        return List.copyOf(samples.keySet());
    }

    /** Summarises a measure over the trials so far; empty if none has a value. */
    Optional<MeasureSummary> summary(String name) {
        return Optional.ofNullable(samples.get(name))
                .map(all -> Summaries.summarise(
                        all.measure,
                        all.values.as(Double::longBitsToDouble),
                        positions(all.censored),
                        most(all.measure),
                        Resolution.of(all.measure, durationNanos, this::mean),
                        confidence));
    }

    /** Returns the positions, from 0 and ascending, of the trials that have no value of a measure that others have. */
    List<Integer> missing(String name) {
        return positions(samples.get(name).missing);
    }

    private static List<Integer> positions(LongColumn column) {
        return column.as(position -> (int) position);
    }

    private double mean(String name) {
        return samples.containsKey(name) ? samples.get(name).sum / trials : 0;
    }

    private double most(Measure measure) {
        return measure.is(Traits.Kind.PERIOD) ? durationNanos : measure.unit().most();
    }

    /** Summaries of all measures that any trial has, in the order of tables; those of a called group follow its callers'. */
    List<MeasureSummary> summaries() {
        boolean called = Variants.waitsForGroup(samples::containsKey);
        return catalogue
                .sorted(samples.values().stream().map(all -> all.measure).toList())
                .stream()
                .sorted(Comparator.comparing(measure -> called
                        && !(measure.traits().ownable() && measure.owner().isEmpty())))
                .flatMap(measure -> summary(measure.name()).stream())
                .toList();
    }
}
