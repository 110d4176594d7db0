package dev.drydock.live.outcome;

import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the measurements of several live trials of a run. */
public final class LiveRecords {
    /** Number of quantiles of a merged distribution. */
    private static final int QUANTILES = 401;

    private LiveRecords() {}

    /**
     * Merges records: durations of the same kind and subject are combined over all trials. Resource usage is taken from
     * the first trial, since each trial has its own time axis.
     *
     * @param trials at least one, in order
     */
    public static LiveRecord merged(List<LiveRecord> trials) {
        Map<String, List<Sampled>> byPlace = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        for (LiveRecord trial : trials) {
            for (Sampled sampled : trial.sampled()) {
                if (sampled.count() > 0 && !sampled.quantiles().isEmpty()) {
                    byPlace.computeIfAbsent(sampled.kind() + " " + sampled.subject(), place -> new ArrayList<>())
                            .add(sampled);
                }
            }
            notes.addAll(trial.notes());
        }
        LiveRecord first = trials.getFirst();
        return new LiveRecord(
                first.engine(),
                first.means(),
                byPlace.values().stream().map(LiveRecords::pooled).toList(),
                first.usage(),
                notes.stream().distinct().toList(),
                first.servers());
    }

    private static Sampled pooled(List<Sampled> some) {
        Sampled first = some.getFirst();
        if (some.size() == 1) {
            return first;
        }
        long count = some.stream().mapToLong(Sampled::count).sum();
        List<Long> values = new ArrayList<>();
        for (Sampled each : some) {
            // Weight each trial by its share of all measurements.
            int number = (int) Math.max(2, Math.round(10.0 * QUANTILES * each.count() / count));
            for (int i = 0; i < number; i++) {
                values.add(each.quantiles().get((int)
                        Math.round((double) i / (number - 1) * (each.quantiles().size() - 1))));
            }
        }
        values.sort(null);
        List<Long> quantiles = new ArrayList<>();
        for (int i = 0; i < QUANTILES; i++) {
            quantiles.add(values.get((int) Math.round((double) i / (QUANTILES - 1) * (values.size() - 1))));
        }
        return new Sampled(first.kind(), first.subject(), count, quantiles);
    }
}
