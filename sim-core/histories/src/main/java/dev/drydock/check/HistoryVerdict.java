package dev.drydock.check;

import java.util.Optional;

/**
 * The result of a linearizability check without an explanation; {@link LinearizabilityChecker#explain} provides that.
 */
public sealed interface HistoryVerdict {

    /**
     * The history is linearizable.
     *
     * @param operations number of operations in the history
     * @param keys number of objects
     * @param wrongIfObserved a key whose operations have no order if a failed compare-and-set means that the object
     *     held another value; only determined for {@link FailedCas#UNCERTAIN}
     */
    record Linearizable(int operations, int keys, Optional<String> wrongIfObserved) implements HistoryVerdict {}

    /**
     * The history is not linearizable.
     *
     * @param key the first key found whose operations have no order
     */
    record NotLinearizable(String key) implements HistoryVerdict {}

    /**
     * The check reached its limits.
     *
     * @param key the first undecided key
     * @param reason a sentence
     */
    record Undecided(String key, String reason) implements HistoryVerdict {
        /** The reason if the caller stopped the check. */
        public static final String TIME_UP = "the time limit was reached";
    }
}
