package dev.drydock.report.sweep;

import dev.drydock.record.Block;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.util.List;

/**
 * The measures of a table, in the order of {@link MeasureOrder}.
 *
 * @param zeros those that were 0 in every trial and should be low, which get no row or column
 */
public record TableMeasures(List<Measure> shown, List<Measure> zeros) {
    /** Returns those of the main table. */
    public static TableMeasures of(RunRecord run) {
        return of(run, MeasureOrder.acrossVariants(run));
    }

    /** Returns those of a table that is to show these. */
    public static TableMeasures of(RunRecord run, List<Measure> chosen) {
        List<Measure> all = MeasureOrder.inTable(run, chosen);
        return new TableMeasures(
                all.stream().filter(measure -> !isOmitted(run, measure)).toList(),
                all.stream()
                        .filter(measure -> isOmitted(run, measure) && !hidesLosses(run, measure))
                        .toList());
    }

    /** Where more is better, a 0 is a result that must not hide in a note. */
    private static boolean isOmitted(RunRecord run, Measure measure) {
        return MeasureOrder.isZero(run, measure) && measure.better() != Measure.Better.HIGHER;
    }

    /** Lost values have no stable latency and do not count as stale, so beside them a 0 would look better than it is. */
    private static boolean hidesLosses(RunRecord run, Measure measure) {
        return (measure.name().startsWith(WorkloadMeasures.STABLE_LATENCY)
                        || measure.name().equals(WorkloadMeasures.STALE_VALUES))
                && Variants.everPositive(run, WorkloadMeasures.LOST_VALUES);
    }

    /** Returns the note that names the zeros, if there are any. */
    public List<Block> note() {
        List<String> names = zeros.stream().map(Measure::phrase).toList();
        return zeros.isEmpty()
                ? List.of()
                : List.of(new Block.Note(
                        names.size() == 1
                                ? "The " + names.getFirst() + " was always 0 and is not shown."
                                : "These measures were always 0 and are not shown: " + String.join(", ", names) + "."));
    }
}
