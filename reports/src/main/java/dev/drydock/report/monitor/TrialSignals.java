package dev.drydock.report.monitor;

import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * All signals of one trial.
 *
 * @param labels that each of them has
 * @param endNanos of the load
 * @param intervalNanos of its curves; counters are known only at multiples of it
 * @param isCutOff true if its timeline ends early
 */
record TrialSignals(
        Map<String, String> labels, List<Signal> signals, long endNanos, long intervalNanos, boolean isCutOff) {
    private static final long MILLI = 1_000_000;

    /** Returns the signals of the first trials of each variant. */
    static List<TrialSignals> of(RunRecord record, String run, String source, int trials) {
        List<TrialSignals> all = new ArrayList<>();
        for (int i = 0; i < record.variants().size(); i++) {
            VariantRecord variant = record.variants().get(i);
            for (TrialRecord trial : variant.trials()) {
                if (trial.number() <= trials) {
                    all.add(of(
                            trial,
                            RunLabels.of(run, source, i + 1, variant.settings(), trial.number()),
                            Math.min(record.durationOf(variant), trial.simulatedNanos()),
                            source.equals(RunLabels.LIVE)));
                }
            }
        }
        return all;
    }

    private static TrialSignals of(TrialRecord trial, Map<String, String> labels, long end, boolean isLive) {
        CurveSignals curves = new CurveSignals(trial, end);
        // Prometheus would drop the second of two equal series in silence.
        Set<List<Object>> seen = new LinkedHashSet<>();
        List<Signal> signals = Stream.concat(curves.signals(isLive).stream(), EventSignals.of(trial).stream())
                .filter(signal -> seen.add(List.of(signal.metric(), signal.labels())))
                .toList();
        return new TrialSignals(labels, signals, end, curves.intervalNanos(), EventSignals.isCutOff(trial));
    }

    /** Returns the time between samples: the one that is wanted, rounded up to whole intervals, so that rates are even. */
    long step(long wantedNanos) {
        return intervalNanos >= endNanos ? wantedNanos : Math.ceilDiv(wantedNanos, intervalNanos) * intervalNanos;
    }

    /** Returns the moments of a signal's samples: the first at which it is known, each later step from 0, and the end. No two are in the same millisecond. */
    LongStream moments(Signal signal, long wantedNanos) {
        long step = step(wantedNanos);
        long lastMilli = endNanos - endNanos % MILLI;
        long first = signal.fromNanos();
        LongStream steps = LongStream.range(0, Math.ceilDiv(lastMilli, step))
                .map(i -> i * step)
                .filter(nanos -> nanos / MILLI > first / MILLI);
        LongStream beforeEnd = LongStream.concat(LongStream.of(first), steps).filter(nanos -> nanos < lastMilli);
        return LongStream.concat(beforeEnd, LongStream.of(endNanos)).filter(nanos -> nanos <= signal.untilNanos());
    }

    /** Returns the number of its samples, at most. */
    long samples(long wantedNanos) {
        return (Math.ceilDiv(endNanos, step(wantedNanos)) + 1)
                * signals.stream().mapToLong(signal -> signal.lines().size()).sum();
    }
}
