package dev.drydock.verdict.pair;

import dev.drydock.record.RunRecord;
import java.util.List;

/**
 * The record of a run, with what is known about its single trials.
 *
 * @param folder empty if it is not stored
 */
public record RunTrials(String folder, RunRecord record, List<VariantTrials> variants) {
    /** Takes what the record alone says. */
    public RunTrials(String folder, RunRecord record) {
        this(folder, record, record.variants().stream().map(VariantTrials::of).toList());
    }
}
