package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.protocol.text.ThrowSite;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers which check of a list was the first to fail in each way. One bug often fails most checks, and only the first
 * needs to tell its story. Checks may run at the same time.
 */
final class FirstFailures {
    /**
     * A way to fail.
     *
     * @param clause precedes "as in the check", and says no more than all such failures have in common
     * @param mark what two failures must also share to be taken for one
     */
    record Way(String clause, Object mark) {
        /** A story that comes with other advice has something new to say. */
        static Way of(Failure reduced, Optional<String> advice) {
            return reduced.isException()
                    ? new Way(reduced.law() + " is thrown,", reduced.violation())
                    : new Way(reduced.law() + " is broken,", advice);
        }

        /** An exception is known by the line that throws it, and a broken rule by the line that checks it. */
        static Way of(Throwable thrown) {
            return thrown instanceof BrokenPromise
                    ? new Way(
                            "a step breaks the same rule",
                            Stream.of(thrown.getStackTrace()).limit(2).toList())
                    : new Way(
                            Reducer.lawOf(thrown) + " is thrown,",
                            ThrowSite.of(thrown).orElseGet(thrown::toString));
        }

        static Way of(Unmet unmet) {
            return unmet instanceof Unmet.NoProgress
                    ? new Way("no new write is acknowledged,", "")
                    : new Way("the group fails in the same way", unmet.getMessage());
        }
    }

    private final Map<Way, String> checks = new HashMap<>();

    /** Records a failure. If another check has already failed in the same way, returns a line that refers to it. */
    synchronized Optional<String> pointer(String check, Way way) {
        return Optional.ofNullable(checks.putIfAbsent(way, check))
                .filter(first -> !first.equals(check))
                .map(first -> way.clause() + " as in the check " + first + "; start with that");
    }
}
