package dev.drydock.course.grade;

import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.protocol.SearchBounds;
import java.util.List;
import java.util.function.UnaryOperator;

/** How a check tests a submission. Each is bounded by steps and never by seconds, so every machine gives the same points. */
public sealed interface Method {
    /** A scenario with expectations, in a file beside the rubric. */
    record Scenario(String file) implements Method {}

    /** A regression script, in a file beside the rubric. */
    record Script(String file) implements Method {}

    /** One check of {@link dev.drydock.check.schedule.contract.ProtocolContract}. */
    record Contract(String name) implements Method {}

    /** Searches that must all find nothing. The complete ones come first, because their scripts are the shortest. */
    record Searches(List<Complete> complete, List<Sampled> sampled) implements Method {}

    /**
     * A search of all schedules.
     *
     * @param members in place of those of the check, unless it is empty
     * @param bounds changes the provider's bounds
     * @param states the most that it may have
     */
    record Complete(List<Integer> members, UnaryOperator<SearchBounds> bounds, int states) {}

    /**
     * Random or stress schedules.
     *
     * @param members in place of those of the check, unless it is empty
     * @param keys 0 for as many as fit the protocol
     */
    record Sampled(
            boolean isStress,
            List<Integer> members,
            int schedules,
            List<Fault> without,
            boolean progress,
            int keys,
            boolean swaps) {}
}
