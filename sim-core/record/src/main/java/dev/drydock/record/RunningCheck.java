package dev.drydock.record;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks a history piece by piece while it grows, so that nothing has to keep all of it. */
public interface RunningCheck {
    /**
     * Checks the next piece. Both lists are in order of invocation, and are only valid during the call.
     *
     * @param next the operations after those of the last piece; they will not change
     * @param later all operations that were invoked after those, at later times, and that will be passed again; the
     *     ones in progress have an unknown outcome. Empty at the end of the history
     */
    void add(List<Operation> next, List<Operation> later);

    /** Checks a whole history, in place of its pieces. */
    default void addWhole(List<Operation> all) {
        add(all, List.of());
    }

    /** Returns the verdict on all operations, after the last piece. */
    Verdict verdict();

    /** Returns the operations that show a violation; empty if none was found. */
    Optional<Conflict> conflict();

    /** Adds the measures that it has taken of the history, after the last piece. */
    default void measure(Map<String, Double> measures) {}
}
