package dev.drydock.sim.operator;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.OptionalLong;

/** Tasks of an operator and when they are due. The operator does one at a time; all times are from the start of the run. */
public sealed interface OperatorSpec {

    /** How long after its first request the operator repeats it while there is no answer or a refusal; above 0. */
    long giveUpNanos();

    /** A task that is due once. */
    record Once(Distribution at, Task task, long giveUpNanos) implements OperatorSpec {
        public Once {
            requireGiveUp(giveUpNanos);
        }
    }

    /**
     * A task that is due repeatedly.
     *
     * @param fromNanos when it is due first
     * @param every from one to the next, on average at least a microsecond
     * @param untilNanos when the repetition ends; the end of the run when empty
     */
    record Repeated(long fromNanos, Distribution every, OptionalLong untilNanos, Task task, long giveUpNanos)
            implements OperatorSpec {
        public Repeated {
            requireGiveUp(giveUpNanos);
            requireSpan(fromNanos, untilNanos.orElse(Long.MAX_VALUE));
            requireMean(every);
        }
    }

    /**
     * Random tasks, one at a time. A change of members is requested again until its outcome is known, however long that
     * takes. A member is only removed while a majority of the remaining ones is up.
     */
    record RandomTasks(
            @About(
                    value =
                            "Random tasks of these kinds; a member is only removed while a majority of the others is up.",
                    key = "random",
                    example = "[add, remove, replace, transfer]")
            List<RandomTask> kinds,

            @About(value = "Time from one task to the next.", example = "{ exponential: 3s }")
            Distribution every,

            @About(value = "When the tasks start.", byDefault = "0s")
            long fromNanos,

            @About(value = "When the tasks end.", example = "40s")
            long untilNanos,

            @About(value = "Least number of members.", byDefault = "3") @Range(min = 1)
            int keep,

            @About(
                    value = "How long a transfer is tried before it is given up; changes of members never are.",
                    byDefault = "10s")
            long giveUpNanos)
            implements OperatorSpec {
        public RandomTasks {
            kinds = List.copyOf(kinds);
            if (kinds.isEmpty()) {
                throw new IllegalArgumentException("random tasks need at least one kind");
            }
            if (keep < 1) {
                throw new IllegalArgumentException("keep must be at least 1, not " + keep);
            }
            requireGiveUp(giveUpNanos);
            requireSpan(fromNanos, untilNanos);
            requireMean(every);
        }
    }

    private static void requireGiveUp(long giveUpNanos) {
        if (giveUpNanos < 1) {
            throw new IllegalArgumentException("giveUp must be above 0s");
        }
    }

    private static void requireSpan(long fromNanos, long untilNanos) {
        if (fromNanos < 0 || untilNanos < fromNanos) {
            throw new IllegalArgumentException("tasks must start at 0s or later, and not end before they start");
        }
    }

    private static void requireMean(Distribution every) {
        if (!(every.mean() >= 1_000)) {
            throw new IllegalArgumentException("the mean time between tasks must be at least 1us");
        }
    }
}
