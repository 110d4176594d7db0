package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.MeasureRange;
import dev.drydock.record.MeasuredTrial;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecordBuilder;
import dev.drydock.sim.measure.MeasureSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds the measures of plug-ins to a finished trial, simulated or live. */
final class ProvidedMeasures {
    private ProvidedMeasures() {}

    /** @throws InputException if a provider returns a value that its measure cannot have */
    static TrialOutcome added(TrialOutcome outcome, MeasureSpec window, List<MeasureProvider> providers) {
        if (providers.isEmpty()) {
            return outcome;
        }
        long end = window.untilLeader()
                ? Math.min(window.durationNanos(), outcome.record().simulatedNanos())
                : window.durationNanos();
        MeasuredTrial trial = new MeasuredTrial(outcome, window.warmupNanos(), end);
        SortedMap<String, Double> values = new TreeMap<>(outcome.record().measures());
        providers.forEach(provider -> MeasureCatalogue.removeReplaced(provider.measure(), values));
        for (MeasureProvider provider : providers) {
            Measure measure = provider.measure();
            provider.value(trial).ifPresent(value -> {
                MeasureRange.violation(measure.name(), measure.unit(), value).ifPresent(rule -> {
                    throw new InputException(
                            rule + ", but " + provider.getClass().getName() + " returned " + value
                                    + "; return no value if there is nothing to measure");
                });
                values.put(measure.name(), value);
            });
        }
        return outcome.with(
                TrialRecordBuilder.builder(outcome.record()).measures(values).build(), outcome.history());
    }
}
