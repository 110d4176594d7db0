package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.stream.Stream;

/** Words and ranks the measures of a group that a service calls, so that they cannot be taken for those of its users. */
public final class CalledGroupMeasures {
    private static final List<Measure> OF_OPERATIONS = OperationMeasures.all();

    private static final List<Measure> OF_NODES = Stream.concat(
                    Leadership.measures().stream(), Cost.measures().stream())
            .toList();

    /** Those of both that stay key figures. */
    private static final List<String> KEY_FIGURES = List.of(
            Measures.THROUGHPUT,
            Measures.LOST_OPERATIONS,
            "read.p50",
            "write.p50",
            Measures.OUTAGE,
            Measures.LEADERLESS_LONGEST,
            Measures.ELECTIONS);

    /** The key figures of a service have the ranks up to this. */
    private static final int LAST_OF_SERVICE = 230;

    private CalledGroupMeasures() {}

    /** Returns a measure as such a system has it. */
    public static Measure of(Measure measure) {
        int rank = KEY_FIGURES.contains(measure.name()) ? measure.traits().rank() : 0;
        if (!OF_OPERATIONS.contains(measure)) {
            return OF_NODES.contains(measure) ? measure.ranked(rank) : measure;
        }
        Measure own = measure.with(traits -> traits.title("group: " + measure.title()))
                .phrased(measure.phrase() + " in the group")
                .ranked(rank == 0 ? 0 : Math.max(rank, LAST_OF_SERVICE + 1));
        return measure.name().equals(Measures.OUTAGE)
                ? own.with(traits ->
                        traits.ifUnended("the longest outage of the group was %s or more, and one outlasted its trial"))
                : own;
    }
}
