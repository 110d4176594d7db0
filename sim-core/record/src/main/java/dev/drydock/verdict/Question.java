package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.util.List;

/**
 * What a run is to answer. This is all that the rules know about its kind.
 *
 * @param run with only the variants that have a trial
 * @param results what it asks for, the most important first
 * @param measures those that the results are about, likewise
 * @param chosen true if the user chose them
 * @param variants those on which the results rest: not the references of a ranking, nor the points beyond a boundary
 * @param explained those whose results need a cause
 */
public record Question(
        RunRecord run,
        List<Finding> results,
        List<Measure> measures,
        boolean chosen,
        List<VariantRecord> variants,
        List<VariantRecord> explained) {
    /** Returns true if it asks for a result of this kind. */
    public boolean asks(Finding.Kind kind) {
        return results.stream().anyMatch(result -> result.kind() == kind);
    }
}
